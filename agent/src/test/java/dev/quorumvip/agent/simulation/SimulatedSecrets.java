package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The secrets of an {@link AdministeredCluster}. A secret is a number, and a disk has those that its machine accepts. */
final class SimulatedSecrets implements SimulatedNetwork.Seals {
    static final int NONE = 0;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Broken rules, which {@link SecretSimulationTest} must find. */
    enum Sabotage {
        NONE,
        SECRET_IS_NOT_PERSISTED,
        /** A member is taken for a machine that runs none. */
        MEMBERS_GO_UNNOTICED,
        /** A migrating member that has a secret says that it has none. */
        EARLIER_SECRET_IS_CONCEALED,
        /** A member with another secret is taken for a silent one. */
        OTHER_SECRET_IS_IGNORED
    }

    /** The machines that report no secret although they understand the others. Only for {@link #given}. */
    final Set<SimulatedMachine> lacking = new HashSet<>();

    /** The secret from which each machine's token was made. */
    final Map<SimulatedMachine, Integer> tokens = new HashMap<>();

    /** The nodes to which a member has sent the secret without a token. */
    final Map<ClusterAddress, Set<NodeId>> served = new HashMap<>();

    /** Whether all machines are configured with one secret. */
    boolean given = true;

    /** How many of a thousand datagrams, requests and replies are lost. */
    int lost;

    Sabotage sabotage = Sabotage.NONE;

    private final AdministeredCluster cluster;
    private final Map<SimulatedLife, List<Integer>> notPersisted = new HashMap<>();
    private final Map<SimulatedLife, Set<SimulatedMachine>> unreadable = new HashMap<>();
    private int generated;

    SimulatedSecrets(AdministeredCluster cluster) {
        this.cluster = cluster;
    }

    /** Newest first. */
    List<Integer> of(SimulatedMachine machine) {
        return notPersisted.getOrDefault(machine.life(), machine.disk.secrets);
    }

    @Override
    public boolean opens(SimulatedMachine from, SimulatedMachine to) {
        if (given) {
            return true;
        }
        if (isLost()) {
            return false;
        }
        if (!Collections.disjoint(of(from), of(to))) {
            unreadableAt(to).remove(from);
            return true;
        }
        notice(to, from);
        if (to.runs() && !isLost()) {
            notice(from, to);
        }
        return false;
    }

    boolean hasHeardOtherSecret(SimulatedMachine at, SimulatedMachine other) {
        return sabotage != Sabotage.OTHER_SECRET_IS_IGNORED && unreadableAt(at).contains(other);
    }

    private Set<SimulatedMachine> unreadableAt(SimulatedMachine machine) {
        return unreadable.computeIfAbsent(machine.life(), _ -> new HashSet<>());
    }

    private void notice(SimulatedMachine at, SimulatedMachine other) {
        unreadableAt(at).add(other);
        cluster.node(at)
                .ifPresent(node -> node.run(() -> node.lifecycle().secret().unreadable(other.address)));
    }

    private boolean isLost() {
        return cluster.world.chance.below(1_000) < lost;
    }

    SecretHost hostOf(SimulatedNode node, SimulatedDisk disk) {
        return new Host(node, disk);
    }

    private final class Host implements SecretHost {
        private final SimulatedNode node;
        private final SimulatedMachine machine;
        private final SimulatedDisk disk;

        Host(SimulatedNode node, SimulatedDisk disk) {
            this.node = node;
            this.machine = node.machine;
            this.disk = disk;
        }

        @Override
        public boolean isGiven() {
            return given;
        }

        @Override
        public boolean hasSecret() {
            return given ? !lacking.contains(machine) : of(machine).getFirst() != NONE;
        }

        @Override
        public boolean hasToken() {
            return tokens.containsKey(machine);
        }

        @Override
        public boolean isOpen() {
            return !given && of(machine).contains(NONE);
        }

        @Override
        public Secret generate() {
            return secret(++generated);
        }

        private Secret secret(int number) {
            return new Secret() {
                @Override
                public void adopt(Runnable then) {
                    store(List.of(number), then);
                }

                @Override
                public void introduce(Runnable then) {
                    store(List.of(number, NONE), then);
                }
            };
        }

        private void store(List<Integer> accepted, Runnable then) {
            SimulatedDisk.Contents contents = machine.disk;
            if (sabotage == Sabotage.SECRET_IS_NOT_PERSISTED) {
                disk.write(() -> notPersisted.put(node, accepted), then);
            } else {
                disk.write(() -> contents.secrets = accepted, then);
            }
        }

        @Override
        public void ask(ClusterAddress member, Consumer<Reply> then) {
            boolean[] answered = {false};
            Consumer<Reply> once = reply -> node.run(() -> {
                if (!answered[0]) {
                    answered[0] = true;
                    then.accept(reply);
                }
            });
            cluster.world.time.after(TIMEOUT, () -> once.accept(without(SecretAnswer.NO_ANSWER)));
            cluster.world.machines().stream()
                    .filter(other -> !given && other.address.equals(member))
                    .forEach(other ->
                            carry(other, () -> serve(other, reply -> carry(other, () -> once.accept(reply)))));
        }

        private void carry(SimulatedMachine other, Runnable arrival) {
            if (cluster.world.network.passesTcp(machine, other) && !isLost()) {
                cluster.world.time.after(Duration.ofMillis(1 + cluster.world.chance.below(50)), arrival);
            }
        }

        private void serve(SimulatedMachine other, Consumer<Reply> reply) {
            Optional<SimulatedNode> member =
                    cluster.node(other).filter(it -> it.listens() && sabotage != Sabotage.MEMBERS_GO_UNNOTICED);
            if (member.isEmpty()) {
                reply.accept(without(SecretAnswer.NO_MEMBER));
            } else if (hasToken()) {
                reply.accept(
                        of(other).getFirst().equals(tokens.get(machine))
                                ? grantedBy(other)
                                : without(SecretAnswer.TOKEN_INVALID));
            } else {
                var _ = member.get()
                        .ask(() -> member.get().lifecycle().secret().answer(node.self, machine.address))
                        .thenAccept(answer -> reply.accept(withoutToken(other, answer)));
            }
        }

        private Reply withoutToken(SimulatedMachine other, SecretAnswer answer) {
            if (answer != SecretAnswer.GRANTED) {
                return without(answer);
            }
            if (sabotage == Sabotage.EARLIER_SECRET_IS_CONCEALED) {
                return without(SecretAnswer.HAS_NONE);
            }
            served.computeIfAbsent(machine.address, _ -> new HashSet<>()).add(node.self);
            return grantedBy(other);
        }

        private Reply grantedBy(SimulatedMachine other) {
            return new Reply(SecretAnswer.GRANTED, Optional.of(secret(of(other).getFirst())));
        }

        private static Reply without(SecretAnswer answer) {
            return new Reply(answer, Optional.empty());
        }
    }
}
