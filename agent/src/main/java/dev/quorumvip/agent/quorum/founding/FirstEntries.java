package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the first entries of a cluster: its founding, and the VIPs that it starts with. After a restart the founder
 * proposes them again, because it may have died before they were in the log. The VIPs are set only if there never was a
 * VIP, so that later changes and deletions are not undone.
 */
public final class FirstEntries {
    private static final Logger LOG = LoggerFactory.getLogger(FirstEntries.class);
    private static final Duration AGAIN = Duration.ofMillis(200);

    private final AgentLoop loop;
    private final Consensus consensus;
    private final Command.Found found;
    private final SortedMap<String, VipDefinition> vips;
    private boolean founder;

    public FirstEntries(
            AgentLoop loop, Consensus consensus, Command.Found found, SortedMap<String, VipDefinition> vips) {
        this.loop = loop;
        this.consensus = consensus;
        this.found = found;
        this.vips = vips;
    }

    /**
     * Proposes what is missing, until it is in the log. An existing log gets no second {@code found}, which the previous release
     * might not read. Raising the level to the base does no harm there, and still makes this node's replica catch up.
     */
    public void propose() {
        Command raise = new Command.RaiseLevel(FeatureLevel.BASE);
        boolean exists = consensus.applied().state().founded();
        propose(exists ? List.of(raise) : List.of(found, raise), outcomes -> {
            boolean accepted = !exists && outcomes.getFirst().accepted();
            if (accepted) {
                founder = true;
                LOG.atInfo().addKeyValue("cluster", found.clusterId()).log("cluster founded");
            }
            if (!vips.isEmpty() && (accepted || nobodyHasSetAny())) {
                propose(definitions(), this::warnOfRefused);
            }
        });
    }

    /**
     * Whether there never was a VIP. Only the leader's replica is complete enough to tell. A node that has just founded
     * the cluster continues all the same, because another node may lead by the time it tries again.
     */
    private boolean nobodyHasSetAny() {
        return (founder || consensus.leadership().leading())
                && consensus.applied().state().lastDefinition() == 0;
    }

    private void propose(List<Command> commands, Consumer<List<Outcome>> then) {
        loop.whenDone(consensus.propose(commands), (outcomes, failure) -> {
            if (failure == null) {
                then.accept(outcomes);
            } else {
                loop.after(AGAIN, this::propose);
            }
        });
    }

    private List<Command> definitions() {
        List<Command> commands = new ArrayList<>();
        vips.forEach((vip, definition) -> commands.add(new Command.SetVip(vip, definition)));
        return commands;
    }

    private void warnOfRefused(List<Outcome> outcomes) {
        vips.forEach((vip, definition) -> definition
                .warnings()
                .forEach(w -> LOG.atWarn().addKeyValue("vip", vip).log(w)));
        List<String> names = List.copyOf(vips.keySet());
        for (int i = 0; i < names.size(); i++) {
            if (outcomes.get(i) instanceof Outcome.Refused(RefusalCause cause)) {
                LOG.atWarn()
                        .addKeyValue("vip", names.get(i))
                        .addKeyValue("reason", cause)
                        .log("cannot create a VIP that the configuration file defines");
            }
        }
    }
}
