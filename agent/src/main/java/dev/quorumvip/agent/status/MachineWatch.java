package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.local.KnownVips;
import dev.quorumvip.agent.status.KernelSettings.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Examines the kernel's settings and the health checks at intervals, off the agent's loop, and sends all of this node's findings to
 * the voters.
 */
public final class MachineWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** Choosing interfaces asks the kernel, on the loop. Without a new definition it is repeated at every tenth look. */
    private static final int LOOKS_PER_CHOICE = 10;

    /** Limits that work. VIPs with further interface choices or subnets are not examined. */
    private static final int MOST_CHOICES = 32;

    private final AgentLoop loop;
    private final Supplier<Optional<? extends MemberFacts>> cluster;
    private final NodeSetup setup;
    private final OwnFindings own;

    private volatile Map<String, List<Use>> byInterface = Map.of();
    private Optional<KnownVips> chosenFor = Optional.empty();
    private int looks;

    MachineWatch(AgentLoop loop, Supplier<Optional<? extends MemberFacts>> cluster, NodeSetup setup, OwnFindings own) {
        this.loop = loop;
        this.cluster = cluster;
        this.setup = setup;
        this.own = own;
    }

    /** Call it on the agent's loop. */
    public void start() {
        loop.whenAwakeAfter(INTERVAL, this::look);
    }

    /** The findings now. It reads files, so do not call it on the loop. */
    public List<Diagnostic> examine() {
        List<Diagnostic> findings =
                new ArrayList<>(FailingChecks.of(setup.health().get()));
        byInterface.forEach((iface, uses) -> findings.addAll(setup.kernel().examine(iface, uses)));
        return findings;
    }

    private void look() {
        cluster.get().ifPresent(member -> member.holder().knownVips().ifPresent(known -> choose(member, known)));
        setup.background().execute(() -> {
            List<Diagnostic> examined = new ArrayList<>();
            try {
                examined.addAll(examine());
            } finally {
                // After an exception, the other findings are still sent. One of them will report it.
                loop.deliver(() -> {
                    cluster.get().ifPresent(member -> member.tellFindings(own.shared(examined)));
                    loop.whenAwakeAfter(INTERVAL, this::look);
                });
            }
        });
    }

    private void choose(MemberFacts member, KnownVips known) {
        if (looks++ % LOOKS_PER_CHOICE != 0 && chosenFor.equals(Optional.of(known))) {
            return;
        }
        chosenFor = Optional.of(known);
        Map<List<String>, List<Link>> choices = new HashMap<>();
        Map<String, List<Use>> uses = new TreeMap<>();
        known.all().forEach((name, vip) -> {
            List<String> segments = SegmentReach.segmentsOf(vip.interfaceChoice(), vip.addresses());
            if (!vip.isLayer2() || (choices.size() >= MOST_CHOICES && !choices.containsKey(segments))) {
                return;
            }
            List<Link> links = choices.computeIfAbsent(
                    segments, any -> member.holder().keeper().interfacesFor(vip));
            for (int i = 0; i < links.size(); i++) {
                uses.computeIfAbsent(links.get(i).name(), iface -> new ArrayList<>())
                        .add(Use.of(
                                name,
                                vip.addresses().get(i),
                                known.selecting().containsKey(name),
                                !vip.gateways().ips().isEmpty()));
            }
        });
        byInterface = uses;
    }
}
