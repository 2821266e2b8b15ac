package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.KnownVips;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.status.KernelSettings;
import dev.quorumvip.agent.status.KernelSettings.Use;
import dev.quorumvip.agent.status.MachineFindings;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HealthReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Examines the kernel's settings and the health checks at intervals, off the agent's loop, and has all of this node's findings
 * sent to the voters.
 */
final class MachineWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** Choosing interfaces asks the kernel, on the loop. Without a new definition it is repeated at every tenth look. */
    private static final int LOOKS_PER_CHOICE = 10;

    /** Limits that work. VIPs with further interface choices or subnets are not examined. */
    private static final int MOST_CHOICES = 32;

    private final AgentLoop loop;
    private final Supplier<Optional<ClusterMember>> cluster;
    private final Supplier<HealthReport> health;
    private final OwnFindings own;
    private final KernelSettings kernel = KernelSettings.ofThisMachine();
    private volatile Map<String, List<Use>> byInterface = Map.of();
    private Optional<KnownVips> chosenFor = Optional.empty();
    private int looks;

    MachineWatch(
            AgentLoop loop, Supplier<Optional<ClusterMember>> cluster, Supplier<HealthReport> health, OwnFindings own) {
        this.loop = loop;
        this.cluster = cluster;
        this.health = health;
        this.own = own;
    }

    /** Any thread may call it. */
    void start() {
        loop.deliver(() -> loop.whenAwakeAfter(INTERVAL, this::look));
    }

    /** The findings now. It reads files, so do not call it on the loop. */
    List<Finding> examine() {
        List<Finding> findings = new ArrayList<>(MachineFindings.ofChecks(health.get()));
        byInterface.forEach((iface, uses) -> findings.addAll(kernel.examine(iface, uses)));
        return findings;
    }

    private void look() {
        cluster.get().ifPresent(member -> member.defined().ifPresent(known -> choose(member, known)));
        Thread.ofVirtual().name("findings").start(() -> {
            List<Finding> examined = examine();
            loop.deliver(() -> {
                cluster.get().ifPresent(member -> member.tellFindings(own.shared(examined)));
                loop.whenAwakeAfter(INTERVAL, this::look);
            });
        });
    }

    private void choose(ClusterMember member, KnownVips known) {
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
            List<Link> links = choices.computeIfAbsent(segments, any -> member.interfacesFor(vip));
            for (int i = 0; i < links.size(); i++) {
                uses.computeIfAbsent(links.get(i).name(), iface -> new ArrayList<>())
                        .add(Use.of(
                                name,
                                vip.addresses().get(i),
                                known.selecting().contains(name),
                                !vip.gateways().ips().isEmpty()));
            }
        });
        byInterface = uses;
    }
}
