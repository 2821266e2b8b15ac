package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.membership.LevelWatch;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.layer2.announcement.FrameBudget;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that a member needs.
 *
 * @param nodeDefault the interface for VIPs whose definition names none
 * @param labels the labels in this node's configuration. A reload updates this map in place, on the agent's loop
 * @param voterRules how many members, and which, become voters while this node leads
 * @param downgradeWindow while this node leads, the feature level does not rise for this long after the last member was upgraded
 * @param frameLimit the maximum ARP and neighbour discovery frames per second on each interface
 */
public record MemberSettings(
        LeaseTiming timing,
        DefaultInterface nodeDefault,
        SortedMap<String, String> labels,
        VoterRules voterRules,
        Duration downgradeWindow,
        int frameLimit) {
    /** Uses the defaults for all other settings. */
    public MemberSettings(LeaseTiming timing, DefaultInterface nodeDefault) {
        this(
                timing,
                nodeDefault,
                new TreeMap<>(),
                VoterRules.DEFAULT,
                LevelWatch.DEFAULT_DOWNGRADE_WINDOW,
                FrameBudget.NO_LIMIT);
    }
}
