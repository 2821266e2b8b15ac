package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.Downtime;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.state.Command;
import java.util.List;
import java.util.Optional;

/** What a holder reports to the leader and the voters. */
public interface HolderReports {
    Reporter reporter();

    /** @return whether a leader is known */
    boolean tellOfReleases(List<Command.Release> releases);

    void tellAbilities(long sequence, long upTo, List<Inability> inabilities);

    void tellTimings(List<Timing> page);

    void tellDowntimes(List<Downtime> downtimes);

    void tellLeader(String vip, Optional<Claimant> claimant);

    void tellAnswer(Message.Sighted sighted);

    void tellSegments(List<SegmentReach> segments);

    void tellVoters(List<Stray> strays);
}
