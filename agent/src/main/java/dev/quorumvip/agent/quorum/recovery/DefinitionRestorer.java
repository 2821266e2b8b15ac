package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes to a recovered cluster what a node had in the lost one. The founder restores the definitions. They are new
 * to the cluster, so each address is probed before it is claimed. Every node restores its own labels, and one that
 * rejoins stays drained.
 */
public final class DefinitionRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(DefinitionRestorer.class);
    private static final Duration AGAIN = Duration.ofMillis(200);

    /** An entry is full with so many characters of definitions. With the largest one on top, it fits the log. */
    private static final int ENTRY_CHARS = 16 * 1024;

    private final NodeId self;
    private final AgentLoop loop;
    private final Consensus consensus;
    private final boolean founds;
    private final SavedDefinitions saved;
    private final BooleanSupplier wanted;
    private final Runnable done;

    /** @param wanted false once this node is no longer a member */
    public DefinitionRestorer(
            NodeId self, AgentLoop loop, Consensus consensus, NextNode next, BooleanSupplier wanted, Runnable done) {
        this.self = self;
        this.loop = loop;
        this.consensus = consensus;
        this.founds = next.founds();
        this.saved = next.definitions();
        this.wanted = wanted;
        this.done = done;
    }

    /** Call it once this node is a member. After a crash it may be repeated: VIPs that exist are left as they are. */
    public void start() {
        List<Command> settings = new ArrayList<>();
        saved.labels().ifPresent(labels -> settings.add(new Command.LabelMember(self, new TreeMap<>(labels))));
        if (founds) {
            if (saved.level() > FeatureLevel.BASE.value()) {
                settings.add(new Command.RaiseLevel(new FeatureLevel(saved.level())));
            }
            settings.add(new Command.KeepEven(saved.keptEven()));
        } else if (saved.drained()) {
            settings.add(new Command.DrainMember(self, true));
        }
        // The leader accepts this only after the level was raised.
        List<Command> units = founds && saved.level() >= FeatureLevel.SIXTH.value()
                ? List.of(new Command.AwaitLostUnits(saved.unitStopMillis().orElse(0L)))
                : List.of();
        propose(
                settings,
                () -> propose(units, () -> restoreFrom(founds ? 0 : saved.vips().size())));
    }

    private void restoreFrom(int first) {
        if (first == saved.vips().size()) {
            done.run();
            return;
        }
        List<Command> entry = new ArrayList<>();
        int end = first;
        for (int chars = 0; end < saved.vips().size() && chars < ENTRY_CHARS; end++) {
            SavedDefinitions.Vip vip = saved.vips().get(end);
            if (consensus.applied().state().vip(vip.name()).isEmpty()) {
                entry.add(new Command.SetVip(vip.name(), vip.definition()));
                chars += vip.spec().length();
            }
        }
        int next = end;
        propose(entry, () -> restoreFrom(next));
    }

    private void propose(List<Command> commands, Runnable then) {
        if (!wanted.getAsBoolean()) {
            return;
        }
        if (commands.isEmpty()) {
            then.run();
            return;
        }
        loop.whenDone(consensus.propose(commands), (outcomes, failure) -> {
            if (failure != null) {
                loop.after(AGAIN, () -> propose(commands, then));
                return;
            }
            for (int i = 0; i < commands.size(); i++) {
                if (commands.get(i) instanceof Command.SetVip set
                        && outcomes.get(i) instanceof Outcome.Refused(RefusalCause cause)) {
                    LOG.atError()
                            .addKeyValue("vip", set.vip())
                            .addKeyValue("reason", cause)
                            .log("a VIP could not be restored during the recovery");
                }
            }
            then.run();
        });
    }
}
