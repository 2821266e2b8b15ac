package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.agent.serving.provider.ProviderCall.Action;
import dev.quorumvip.agent.serving.provider.ProviderCall.Answer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Determines before a failover whether this node could attach a VIP. It checks the VIPs that other nodes hold in turn, one per
 * check interval, so that the load on the provider's API does not grow with their number. Must be used on the loop.
 */
final class StandbyChecks {
    /** The time to the next check after a first failure, or after a VIP has left this node. */
    private static final Duration SOON = CallHistory.BLIP.plusMillis(500);

    private final Provider provider;
    private final Function<ProviderCall, CompletableFuture<Ended>> program;
    private final AgentLoop loop;
    private final CallHistory history;
    private final Advertiser.Listener listener;
    private final Alarm due;

    /** The VIPs that this node may hold, least recently checked first. */
    private final SequencedSet<String> turns = new LinkedHashSet<>();

    private final Map<VipDefinition, String> names = new HashMap<>();
    private Map<String, VipDefinition> definitions = Map.of();
    private Map<String, Set<String>> followed = Map.of();
    private Set<String> held = Set.of();
    private boolean askedAboutSubnets;
    private boolean wholeSubnets;
    private @Nullable Running running;

    private record Running(ProviderCall call, CompletableFuture<Ended> result) {}

    StandbyChecks(
            Provider provider,
            Function<ProviderCall, CompletableFuture<Ended>> program,
            AgentLoop loop,
            CallHistory history,
            Advertiser.Listener listener) {
        this.provider = provider;
        this.program = program;
        this.loop = loop;
        this.history = history;
        this.listener = listener;
        this.due = new Alarm(loop, this::check);
    }

    void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {
        boolean first = turns.isEmpty();
        definitions = all;
        followed = SharedSubnets.followed(all);
        names.clear();
        all.forEach((name, vip) -> {
            if (vip.advertise() == Advertise.PROVIDER) {
                names.put(vip, name);
            }
        });
        List<String> selected =
                own.stream().filter(names::containsKey).map(names::get).toList();
        turns.retainAll(Set.copyOf(selected));
        turns.addAll(selected);
        history.retain(addresses());
        if (!turns.isEmpty()) {
            due.within(first || question().isPresent() ? Duration.ZERO : provider.checkInterval());
        }
    }

    /** Sets the VIPs that this node holds. */
    void holds(Set<String> now) {
        if (now.equals(held)) {
            return;
        }
        if (!now.containsAll(held)) {
            due.within(SOON);
        }
        held = now;
        if (running != null && now.contains(running.call.vip()) && !running.call.sharesSubnet()) {
            running.result.cancel(true); // the attach would wait for it
        }
        if (wholeSubnets) {
            listener.changed();
        }
    }

    /** Why this node should not get the VIP, or must not hold it without another VIP. */
    Optional<InabilityReason> inability(VipDefinition vip) {
        Set<String> leaders = followed.getOrDefault(names.getOrDefault(vip, ""), Set.of());
        if (!leaders.isEmpty() && !askedAboutSubnets) {
            return Optional.of(InabilityReason.UNCHECKED);
        } else if (wholeSubnets && !held.containsAll(leaders)) {
            return Optional.of(InabilityReason.SUBNET_ELSEWHERE);
        }
        return Optional.of(InabilityReason.PROVIDER_FAILING).filter(any -> history.failsFor(ips(vip)));
    }

    private Optional<String> question() {
        return askedAboutSubnets
                ? Optional.empty()
                : turns.stream().filter(followed::containsKey).findFirst();
    }

    private void check() {
        if (running != null || turns.isEmpty()) {
            return;
        }
        if (!listener.mayHold()) {
            history.interrupted(addresses(), loop.now());
            due.after(ProviderAdvertiser.WITHOUT_LEASE);
            return;
        }
        question()
                .or(() -> turns.stream().filter(vip -> !held.contains(vip)).findFirst())
                .ifPresent(this::check);
    }

    private void check(String vip) {
        turns.addLast(vip);
        ProviderCall call = new ProviderCall(
                Action.CHECK,
                vip,
                Optional.empty(),
                ips(Objects.requireNonNull(definitions.get(vip))),
                !wholeSubnets && followed.containsKey(vip));
        long begun = loop.now();
        running = new Running(call, program.apply(call));
        loop.whenDone(running.result, (ended, killed) -> {
            running = null;
            if (killed == null) {
                ProviderAdvertiser.log(call, ended, loop.now() - begun, Level.DEBUG);
                history.ended(call, call.answer(ended), loop.now());
                askedAboutSubnets |= call.sharesSubnet();
                wholeSubnets |= call.answer(ended) == Answer.WHOLE_SUBNET;
                listener.changed();
            }
            Duration pause = history.beginsToFail() ? SOON : provider.checkInterval();
            due.after(question().isPresent() ? Duration.ZERO : pause);
        });
    }

    private Set<InetAddress> addresses() {
        return names.keySet().stream().flatMap(vip -> ips(vip).stream()).collect(Collectors.toSet());
    }

    static List<InetAddress> ips(VipDefinition vip) {
        return vip.addresses().stream().map(VipAddress::ip).toList();
    }
}
