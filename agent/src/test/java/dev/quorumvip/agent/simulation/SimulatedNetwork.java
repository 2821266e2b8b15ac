package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Datagrams between the machines: lost, doubled, late, and cut off one way or both. */
final class SimulatedNetwork {
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);

    private record Firewall(ClusterAddress from, ClusterAddress to, PortWatch.Protocol protocol) {}

    /** Decides whether a machine can read another's datagram. */
    @FunctionalInterface
    interface Seals {
        boolean opens(SimulatedMachine from, SimulatedMachine to);
    }

    Seals seals = (from, to) -> true;

    private final Map<ClusterAddress, SimulatedMachine> machines = new HashMap<>();
    private final Map<List<ClusterAddress>, Message.Renew> lastRenewals = new HashMap<>();
    private final List<SimulatedMachine> all;
    private final int[][] cuts;
    private final long[] distances;
    private final Set<Firewall> firewalls = new HashSet<>();
    private final VirtualTime time;
    private final Chance chance;
    private final StormPlan.Wire wire;
    private final BrokenMail mail;
    private Function<Message.InCluster, Optional<Message.InCluster>> filter = Optional::of;

    SimulatedNetwork(
            List<SimulatedMachine> machines, StormPlan.Wire wire, VirtualTime time, Chance chance, BrokenMail mail) {
        this.wire = wire;
        this.all = machines;
        machines.forEach(m -> this.machines.put(m.address, m));
        this.cuts = new int[machines.size()][machines.size()];
        this.distances = new long[machines.size()];
        this.time = time;
        this.chance = chance;
        this.mail = mail;
    }

    /** From now on this decides what becomes of each message; empty if it is lost. */
    void filter(Function<Message.InCluster, Optional<Message.InCluster>> next) {
        filter = next;
    }

    void send(SimulatedMachine from, NodeId sender, ClusterAddress to, Message message) {
        if (message instanceof Message.InCluster inside) {
            mail.sent(sender, inside);
        }
        from.load.datagrams++;
        if (message instanceof Message.Renew renew) {
            countLeftOut(lastRenewals.put(List.of(from.address, to), renew), renew);
            if (renew.promise().isZero()) {
                chance.happened(Happening.PROBE);
            }
        }
        SimulatedMachine addressee = machines.get(to);
        if (addressee == null || chance.strikes(wire.lost(), Happening.MESSAGE_LOST)) {
            return;
        }
        deliver(from, sender, addressee, message);
        if (chance.strikes(wire.doubled(), Happening.MESSAGE_DOUBLED)) {
            deliver(from, sender, addressee, message);
        }
    }

    private void countLeftOut(Message.@Nullable Renew before, Message.Renew now) {
        if (before != null
                && before.session().equals(now.session())
                && before.version().equals(now.version())
                && before.round() + 1 < now.round()) {
            chance.happened(Happening.VOTER_LEFT_OUT);
        }
    }

    private void deliver(SimulatedMachine from, NodeId sender, SimulatedMachine to, Message message) {
        long delay = chance.strikes(wire.late(), Happening.MESSAGE_LATE)
                ? chance.longTime().toNanos()
                : 100_000 + chance.below(chance.strikes(wire.slow()) ? 60_000_000 : 2_000_000);
        time.afterNanos(delay + distances[from.number] + distances[to.number], () -> {
            if (cuts[from.number][to.number] > 0 || !seals.opens(from, to)) {
                return;
            }
            if (message instanceof Message.InCluster inside) {
                filter.apply(inside).ifPresent(arrived -> mail.deliver(to, sender, from.address, arrived));
            } else {
                to.arrived(sender, from.address, message);
            }
        });
    }

    /** From now on each round trip to this machine takes this much longer. */
    void moveAway(SimulatedMachine machine, Duration roundTrip) {
        distances[machine.number] = roundTrip.toNanos() / 2;
    }

    /** A stateful firewall closes the cluster port of {@code to} for {@code from}, until {@link #heal}. Only port tests notice that. */
    void firewall(SimulatedMachine from, SimulatedMachine to, PortWatch.Protocol protocol) {
        firewalls.add(new Firewall(from.address, to.address, protocol));
    }

    boolean isFirewalled(SimulatedMachine from, ClusterAddress to, PortWatch.Protocol protocol) {
        return firewalls.contains(new Firewall(from.address, to, protocol));
    }

    /** TCP connections from a machine. A kernel refuses them without an agent, and accepts them for a paused one. */
    PortWatch.Connector connector(SimulatedMachine from) {
        return new PortWatch.Connector() {
            @Override
            public CompletableFuture<Boolean> connects(ClusterAddress to) {
                return connect(
                        from,
                        to,
                        machine -> Optional.ofNullable(machine.life())
                                .filter(SimulatedLife::listens)
                                .isPresent());
            }

            @Override
            public CompletableFuture<Boolean> answers(ClusterAddress to) {
                return connect(from, to, machine -> true);
            }
        };
    }

    private CompletableFuture<Boolean> connect(
            SimulatedMachine from, ClusterAddress address, Predicate<SimulatedMachine> outcome) {
        SimulatedMachine to = machines.get(address);
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        if (to == null || !passesTcp(from, to)) {
            time.after(PortWatch.ROUND, () -> result.complete(false));
        } else {
            time.after(ROUND_TRIP, () -> result.complete(outcome.test(to)));
        }
        return result;
    }

    boolean passesTcp(SimulatedMachine from, SimulatedMachine to) {
        return cuts[from.number][to.number] + cuts[to.number][from.number] == 0
                && !isFirewalled(from, to.address, PortWatch.Protocol.TCP);
    }

    /** What {@code from} sends does not reach {@code to}. */
    void cut(SimulatedMachine from, SimulatedMachine to, Duration span) {
        cuts[from.number][to.number]++;
        time.after(span, () -> cuts[from.number][to.number] = Math.max(0, cuts[from.number][to.number] - 1));
    }

    /** What becomes of messages between two groups. */
    enum Split {
        BOTH_WAYS,
        /** The group hears nothing of the others. */
        DEAF,
        /** The others hear nothing of the group. */
        MUTE
    }

    void split(Set<SimulatedMachine> group, Split how, Duration span) {
        for (SimulatedMachine inside : group) {
            for (SimulatedMachine outside : all) {
                if (!group.contains(outside)) {
                    if (how != Split.MUTE) {
                        cut(outside, inside, span);
                    }
                    if (how != Split.DEAF) {
                        cut(inside, outside, span);
                    }
                }
            }
        }
    }

    void heal() {
        firewalls.clear();
        for (int[] row : cuts) {
            java.util.Arrays.fill(row, 0);
        }
    }
}
