package dev.quorumvip.operator.vip;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.AnnouncementSpec;
import dev.quorumvip.api.EgressSpec;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.PreemptionSpec;
import dev.quorumvip.api.TimingStatus;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.crd.Advertise;
import dev.quorumvip.crd.Connections;
import dev.quorumvip.crd.Egress;
import dev.quorumvip.crd.Failover;
import dev.quorumvip.crd.HealthCheck;
import dev.quorumvip.crd.HttpCheck;
import dev.quorumvip.crd.ListeningCheck;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.members.NodeConditions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the agents are told of a VirtualIP, in their own words. */
final class VipSpecs {
    /** A node that is not named has 100. */
    private static final int LEAST_PREFERRED = 101;

    /** The feature level of agents that know ports and egress. */
    static final int KNOWS_PORTS_AND_EGRESS = 2;

    private static final String OWNER_PREFIX = "kubernetes/";

    private VipSpecs() {}

    /** Whom the agents know the VIP to belong to. */
    static String owner(VirtualIP vip) {
        return OWNER_PREFIX + vip.getMetadata().getUid();
    }

    /** Whether an owner is a VirtualIP of some Kubernetes cluster. */
    static boolean isVirtualIp(String owner) {
        return owner.startsWith(OWNER_PREFIX);
    }

    /**
     * The definition.
     *
     * @param level the feature level of the agents. Before they can all read them, ports and egress are left out: a Service
     *     would have no address until then
     */
    static VipSpec of(VirtualIP vip, int level) {
        VirtualIPSpec spec = vip.getSpec();
        return VipSpec.builder()
                .addresses(spec.addresses())
                .interfaceName(spec.interfaceName())
                .interfaceBySubnet(spec.interfaceBySubnet())
                .nodeSelector(selector(spec))
                .priorities(priorities(spec.preferredNodes()))
                .preemption(new PreemptionSpec(
                        word(spec.preemption().policy()), spec.preemption().delay()))
                .healthChecks(spec.healthChecks().stream()
                        .<Object>map(VipSpecs::check)
                        .toList())
                .ifNoneHealthy(word(spec.ifNoneHealthy()))
                .announcement(new AnnouncementSpec(
                        spec.announcement().count(),
                        spec.announcement().interval(),
                        spec.announcement().refresh()))
                .conflictPolicy(word(spec.conflictPolicy()))
                .failoverProfile(profile(spec.failover()))
                .onQuorumLoss(word(spec.onQuorumLoss()))
                .paused(spec.paused())
                .lockDelay(spec.lockDelay())
                .owner(owner(vip))
                .ownerGeneration(vip.getMetadata().getGeneration())
                .gateway(spec.gateway())
                .ports(spec.ports().isEmpty() || level < KNOWS_PORTS_AND_EGRESS ? null : spec.ports())
                .egress(level < KNOWS_PORTS_AND_EGRESS ? null : egress(spec.egress()))
                .advertise(unlessDefault(spec.advertise(), Advertise.LAYER2))
                .connections(unlessDefault(spec.connections(), Connections.RESET))
                .build();
    }

    /** Agents leave these defaults out, and older ones do not know the fields. */
    private static <E extends Enum<E>> @Nullable String unlessDefault(@Nullable E value, E usual) {
        return value == null || value == usual ? null : word(value);
    }

    private static @Nullable EgressSpec egress(@Nullable Egress egress) {
        return egress == null ? null : new EgressSpec(egress.from(), egress.except());
    }

    private static Map<String, String> selector(VirtualIPSpec spec) {
        Map<String, String> selector = new TreeMap<>(spec.nodeSelector());
        if (!spec.nodeExpressions().isEmpty()) {
            selector.put(NodeConditions.label(spec.nodeExpressions()), "true");
        }
        return selector;
    }

    /** Why agents with these timings cannot do what is wanted; empty if they can. */
    static Optional<String> timingMismatch(VirtualIPSpec spec, List<TimingStatus> timings) {
        Failover wanted = spec.failover();
        if (wanted == null || timings.isEmpty() || timings.stream().anyMatch(timing -> fits(wanted, timing))) {
            return Optional.empty();
        }
        TimingStatus run = timings.getFirst();
        return Optional.of("spec.failover requires " + text(wanted) + ", but the agents use the profile '"
                + run.profile() + "' (lease " + run.leaseMillis() + " ms, renewed every " + run.renewMillis()
                + " ms). Change the agents' timing, or remove spec.failover");
    }

    private static boolean fits(Failover wanted, TimingStatus timing) {
        if (wanted.profile() != null) {
            return word(wanted.profile()).equals(timing.profile());
        }
        return SpecComparison.millis(wanted.leaseDuration()).equals(Optional.of(timing.leaseMillis()))
                && SpecComparison.millis(wanted.renewInterval()).equals(Optional.of(timing.renewMillis()));
    }

    private static String text(Failover wanted) {
        return wanted.profile() != null
                ? "the profile '" + word(wanted.profile()) + "'"
                : "a lease of " + wanted.leaseDuration() + ", renewed every " + wanted.renewInterval();
    }

    /** A profile by name; a timing given in numbers was compared by the operator, and agents need not be told. */
    private static @Nullable String profile(@Nullable Failover failover) {
        return failover == null || failover.profile() == null ? null : word(failover.profile());
    }

    /** The first has the highest, and the last one still more than those that are not named. */
    private static Map<String, Integer> priorities(List<String> preferred) {
        Map<String, Integer> priorities = new TreeMap<>();
        for (int i = 0; i < preferred.size(); i++) {
            priorities.put(preferred.get(i), LEAST_PREFERRED + preferred.size() - 1 - i);
        }
        return priorities;
    }

    /** The same fields, but for two names, and without those that say nothing. */
    private static ObjectNode check(HealthCheck check) {
        ObjectNode told = (ObjectNode) Json.tree(check);
        told.set("failures", told.remove("failureThreshold"));
        told.set("successes", told.remove("successThreshold"));
        HttpCheck http = check.http();
        if (http != null) {
            ObjectNode request = told.withObject("/http").put("scheme", word(http.scheme()));
            if (http.headers().isEmpty()) {
                request.remove("headers");
            }
            if (http.tls() != null && !http.tls().skipVerify()) {
                request.withObject("/tls").remove("skipVerify");
            }
        }
        ListeningCheck listening = check.listening();
        if (listening != null) {
            told.withObject("/listening").put("protocol", word(listening.protocol()));
        }
        return told;
    }

    /** Agents write words small. */
    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
