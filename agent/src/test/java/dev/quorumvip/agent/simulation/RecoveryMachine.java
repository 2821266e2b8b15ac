package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.recovery.DefinitionRestorer;
import dev.quorumvip.agent.quorum.recovery.NumberFloor;
import dev.quorumvip.agent.quorum.recovery.RecoveryProtocol;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A machine of {@link RecoverySimulation}: the real recovery on a simulated disk, with an abstract lease. */
final class RecoveryMachine {
    /** From its start until an agent can vote or hold: a Raft peer starts, and a leader is elected. */
    private static final Duration STARTING = Duration.ofMillis(1_500);

    private static final Instant TODAY = Instant.parse("2030-01-01T00:00:00Z");

    final ClusterAddress address;
    NodeId node;
    UUID cluster = RecoverySimulation.LOST;
    SavedDefinitions definitions;

    /** No notice reaches it. */
    boolean deaf;

    /** No datagram reaches it or leaves it. Probes do. */
    boolean cutOff;

    /** Whether the others notice that they are {@link #cutOff} from it by a secret, or only for UDP. */
    boolean hasOtherSecret;

    boolean passesTcp;

    private final RecoverySimulation world;
    private final long wallClockOffset;
    private Optional<RecoveryRecord> disk = Optional.empty();
    private @Nullable Life life;
    private boolean claimed;

    /** The kernel serves until then, also after a crash. */
    private long servesUntil;

    RecoveryMachine(RecoverySimulation world, int number) {
        this.world = world;
        this.node = new NodeId(number);
        this.address = ClusterAddress.parse("10.0.0." + number + ":8800");
        this.definitions = world.grants.knownOf(cluster);
        boolean clockIsSet = world.random.nextInt(4) > 0;
        this.wallClockOffset = (clockIsSet ? TODAY.toEpochMilli() : 0)
                + world.random.nextLong(Duration.ofMinutes(1).toMillis());
    }

    boolean runs() {
        return life != null;
    }

    boolean serves() {
        return world.time.now() < servesUntil;
    }

    boolean isRetired() {
        return life != null && life.retired;
    }

    boolean isFounder() {
        return !cluster.equals(RecoverySimulation.LOST);
    }

    void crash() {
        life = null;
    }

    /** As {@code NodeDirectory} and {@code NodeLifecycle} do. */
    void boot() {
        if (life != null) {
            return;
        }
        servesUntil = 0;
        disk.filter(record -> record.next()
                        .filter(next -> next.former() == node.value())
                        .isPresent())
                .ifPresent(record -> {
                    node = new NodeId(node.value() + 100);
                    cluster = record.successor().id();
                });
        Life started = new Life();
        life = started;
        started.run(started::begin);
    }

    /** {@code quorumvip recover --yes}. It ends within two seconds. */
    void recover() {
        Life now = life;
        if (now != null) {
            now.run(now::recover);
        }
    }

    void arrived(NodeId sender, ClusterAddress from, Message message) {
        Life now = life;
        if (now != null && !cutOff && !drops(message)) {
            now.run(() -> now.protocol.received(sender, from, message));
        }
    }

    private boolean drops(Message message) {
        return switch (message) {
            case Message.Recovery.Answer answer -> world.sabotage == RecoverySabotage.MAJORITY_IS_NOT_SEEN;
            case Message.Recovery.Replaced notice ->
                deaf
                        || world.sabotage == RecoverySabotage.NOTICES_ARE_LOST
                        || (world.sabotage == RecoverySabotage.BOTH_RECOVERIES_STAY && isFounder());
            default -> false;
        };
    }

    boolean votesInLostCluster() {
        Life now = life;
        return now != null
                && !isFounder()
                && now.hasStarted()
                && (!now.retired || world.sabotage == RecoverySabotage.RETIRED_NODE_VOTES);
    }

    void tick() {
        Life now = life;
        if (now != null) {
            now.run(now::renew);
        }
    }

    @Override
    public String toString() {
        return address
                + (isFounder() ? " founder" : "")
                + (runs() ? "" : " off")
                + (isRetired() ? " retired" : "")
                + (serves() ? " SERVES" : "");
    }

    /** One run of the agent. */
    private final class Life implements RecoveryProtocol.Host, SurveyProbes {
        private final long startedAt = world.time.now();
        private final AgentLoop loop = new AgentLoop("never started", world.time::now, e -> {
            throw new AssertionError(e);
        });
        private final RecoveryProtocol protocol = new RecoveryProtocol(
                node, address, loop, (to, message) -> world.send(RecoveryMachine.this, to, message), disk, this);
        private long diskFreeAt;
        private boolean retired;
        private Optional<GrantNumber> grant = Optional.empty();
        private boolean probesFirst;

        void run(Runnable work) {
            if (life == this) {
                loop.turn(work);
                loop.turn(null);
            }
        }

        void begin() {
            retired = protocol.retires(cluster);
            protocol.start();
            if (isFounder() && !retired) {
                disk.flatMap(RecoveryRecord::next)
                        .ifPresent(next -> loop.after(Duration.ofNanos(next.waitNanos()), () -> found(next)));
            }
        }

        /** The real state machine says whether the restored VIP has to be probed. */
        private void found(NextNode next) {
            ScriptedConsensus log = new ScriptedConsensus();
            log.commitAtOnce();
            SessionId session = new SessionId(node, 1);
            log.append(
                    new Command.Found(cluster, node, "founder", address, numberFloor(next), Optional.empty()),
                    new Command.RaiseLevel(FeatureLevel.BASE),
                    new Command.OpenSession(session));
            new DefinitionRestorer(node, loop, log, next, () -> !retired, () -> {
                        log.append(new Command.Assign("web", session, TransitionReason.VIP_CHANGED, 0));
                        Assignment assignment = log.applied()
                                .state()
                                .vip("web")
                                .flatMap(Vip::assignment)
                                .orElseThrow();
                        probesFirst =
                                assignment.probeFirst() && world.sabotage != RecoverySabotage.ADDRESS_IS_NOT_PROBED;
                        grant = Optional.of(assignment.grant());
                    })
                    .start();
        }

        private Optional<Long> numberFloor(NextNode next) {
            return switch (world.sabotage) {
                case GRANTS_RESTART -> Optional.empty();
                case LAG_IS_IGNORED -> next.definitions().lastNumber();
                default -> disk.flatMap(NumberFloor::of);
            };
        }

        boolean hasStarted() {
            return world.time.now() - startedAt >= STARTING.toNanos();
        }

        void renew() {
            if (retired || !hasStarted()) {
                return;
            }
            boolean may = isFounder()
                    ? grant.isPresent() && (claimed || !probesFirst || !world.answersProbe(RecoveryMachine.this))
                    : hasMajority() && !world.hasOtherLease(RecoveryMachine.this);
            if (may) {
                claimed = isFounder();
                grant.ifPresent(first -> world.grants.serves(disk.orElseThrow(), first, world::describe));
                servesUntil = world.time.now() + world.lease.toNanos();
            }
        }

        private boolean hasMajority() {
            return !isFounder() && !cutOff && world.lostClusterHasMajority();
        }

        void recover() {
            loop.whenDone(protocol.survey(), (survey, failure) -> {
                long now = wallClockOffset + world.time.now() / 1_000_000;
                UUID successor = new UUID(world.random.nextLong(), world.random.nextLong());
                boolean wasNotLost = hasMajority();
                if (protocol.recover(survey, definitions, successor, now).isEmpty()) {
                    world.recovered(wasNotLost);
                    var unused = protocol.onDisk()
                            .thenRun(() -> loop.after(Duration.ofMillis(250), () -> {
                                crash();
                                boot();
                            }));
                }
            });
        }

        @Override
        public Optional<UUID> clusterId() {
            return Optional.of(cluster);
        }

        @Override
        public SurveyProbes probes() {
            return this;
        }

        @Override
        public boolean hasOtherSecret(ClusterAddress member) {
            return hasOtherSecret && world.runs(member) && world.sabotage != RecoverySabotage.OTHER_SECRET_IS_IGNORED;
        }

        @Override
        public void ifAccepts(ClusterAddress member, Runnable then) {
            if (passesTcp && world.runs(member) && world.sabotage != RecoverySabotage.TCP_IS_IGNORED) {
                then.run();
            }
        }

        @Override
        public void ifRefuses(ClusterAddress member, Runnable then) {}

        @Override
        public void ifOwnAddressIsLost(Runnable then) {}

        @Override
        public void askState(ClusterAddress member) {}

        @Override
        public boolean isLost(ClusterAddress member) {
            return false;
        }

        @Override
        public boolean wasRemoved() {
            return retired;
        }

        @Override
        public boolean hasQuorum() {
            return world.sabotage != RecoverySabotage.MAJORITY_IS_NOT_SEEN && (hasMajority() || grant.isPresent());
        }

        @Override
        public Optional<VoterSet> voters() {
            return Optional.empty();
        }

        @Override
        public List<ClusterAddress> contacts() {
            return isFounder() ? List.of(address) : world.addresses();
        }

        @Override
        public Optional<SavedDefinitions> definitions() {
            return Optional.of(definitions);
        }

        @Override
        public Duration longestLease() {
            return world.sabotage == RecoverySabotage.FOUNDER_DOES_NOT_WAIT ? Duration.ZERO : world.lease;
        }

        @Override
        public void retire() {
            retired = true;
            servesUntil = 0;
        }

        @Override
        public void write(RecoveryRecord record, Runnable then) {
            diskFreeAt = Math.max(diskFreeAt, world.time.now())
                    + Duration.ofMillis(world.random.nextInt(1, 200)).toNanos();
            world.time.afterNanos(
                    diskFreeAt - world.time.now(),
                    () -> run(() -> {
                        if (world.sabotage != RecoverySabotage.NOTICE_IS_NOT_PERSISTED
                                || record.next().isPresent()) {
                            disk = Optional.of(record);
                        }
                        then.run();
                    }));
        }
    }
}
