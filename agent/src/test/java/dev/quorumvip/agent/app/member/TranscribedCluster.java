package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.layer2.announcement.SimulatedFramePorts;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in virtual time that writes down what its agents say, decide and do. The agents are real but for their ports.
 * They share one log, in which each proposal is committed at once.
 */
final class TranscribedCluster {
    private static final UUID CLUSTER = new UUID(7, 7);
    private static final LeaseTiming TIMING = FailoverProfile.BALANCED.timing();
    private static final Duration STEP = Duration.ofMillis(1);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int ETH0 = 3;

    private final InstantLog log = new InstantLog();
    private final SortedMap<String, Machine> machines = new TreeMap<>();
    private final AgentMetrics metrics = new AgentMetrics(AgentMetrics.newRegistry(), "transcript");
    private final Map<String, String> saidLast = new HashMap<>();
    private List<Runnable> onTheWire = new ArrayList<>();
    private List<String> events = new ArrayList<>();
    private long now = Duration.ofHours(1).toNanos();
    private long begun = now;

    /** Does what the line says, and gives what came of it. */
    List<String> run(List<String> commands) {
        events = new ArrayList<>();
        saidLast.clear();
        begun = now;
        commands.forEach(this::run);
        return events;
    }

    private void run(String command) {
        String[] words = command.split(" ", -1);
        String name = words.length > 1 ? words[1] : "";
        switch (words[0]) {
            case "start" -> start(List.of(words).subList(1, words.length));
            case "vip" -> {
                append(new Command.SetVip(name, VipDefinition.of(VipAddress.parse(words[2]))));
            }
            case "join" -> join(name);
            case "kill" -> machine(name).kill();
            case "stop" -> machine(name).stop();
            case "cut" -> machine(name).cut();
            case "heal" -> machine(name).heal();
            case "run" -> {
                long until = now + Duration.ofMillis(Long.parseLong(name)).toNanos();
                pass(() -> now >= until);
            }
            default -> throw new IllegalArgumentException(command);
        }
    }

    /** The first founds the cluster and leads it. Nothing is told until all of them vote. */
    private void start(List<String> names) {
        names.forEach(name -> machines.put(name, new Machine(name, machines.size() + 1)));
        Machine founder = machine(names.getFirst());
        log.append(List.of(new Command.Found(CLUSTER, founder.id, founder.name, founder.address)));
        log.consistOf(new TreeMap<>(Map.of(founder.id, new RaftMember(founder.address, 1))));
        log.lead(founder.id);
        names.stream()
                .skip(1)
                .map(this::machine)
                .forEach(m -> log.append(List.of(new Command.AddMember(m.id, m.name, m.address))));
        machines.values().forEach(Machine::start);
        pass(() -> voters().members().size() == names.size()
                && log.state().settling().isEmpty()
                && machines.values().stream().allMatch(Machine::hasLease));
        long settled = now + PATIENCE.toNanos() / 60;
        pass(() -> now >= settled);
        events.clear();
        begun = now;
        tell("voters " + names(voters()) + ", " + founder.name + " leads");
    }

    private void join(String name) {
        Machine machine = new Machine(name, machines.size() + 1);
        machines.put(name, machine);
        append(new Command.AddMember(machine.id, name, machine.address));
        machine.start();
    }

    private void append(Command command) {
        tellEntry(List.of(command), log.append(List.of(command)));
    }

    private void pass(BooleanSupplier reached) {
        long deadline = now + PATIENCE.toNanos();
        while (!reached.getAsBoolean()) {
            if (now > deadline) {
                throw new AssertionError("stuck at " + log.state() + events);
            }
            now += STEP.toNanos();
            List<Runnable> arriving = onTheWire;
            onTheWire = new ArrayList<>();
            arriving.forEach(Runnable::run);
            machines.values().forEach(Machine::turn);
            machines.values().forEach(Machine::look);
        }
    }

    private Machine machine(String name) {
        return Optional.ofNullable(machines.get(name)).orElseThrow();
    }

    private VoterSet voters() {
        return log.state().voters().orElseThrow();
    }

    private void tell(String what) {
        events.add("%5d ms  %s".formatted((now - begun) / 1_000_000, what));
    }

    private void send(Machine from, ClusterAddress to, Message message) {
        from.look();
        for (Machine machine : machines.values()) {
            if (machine.address.equals(to) && !machine.cut && !from.cut) {
                onTheWire.add(() -> machine.received(from, message));
                said(from.name + " -> " + machine.name, message);
            }
        }
    }

    /** What is said again and again, such as a question every 20 ms, is told once. */
    private void said(String way, Message message) {
        words(message)
                .filter(words -> !words.equals(saidLast.put(way, words)))
                .ifPresent(words -> tell(way + "  " + words));
    }

    /** Renewals and what else is said all the time is left out. */
    private Optional<String> words(Message message) {
        return Optional.ofNullable(
                switch (message) {
                    case Message.Close close ->
                        (close.dryRun() ? "would you close session " : "close session ") + name(close.session()) + "?";
                    case Message.CloseReply reply
                    when reply.verdict() != CloseVerdict.CLOSED ->
                        "no, session " + name(reply.session()) + " is " + reply.verdict();
                    case Message.CloseReply reply ->
                        (reply.dryRun() ? "I would close session " : "closed session ") + name(reply.session());
                    case Message.Settle settle ->
                        "acknowledge nothing under voter set " + settle.version() + " any more";
                    case Message.SettleReply reply ->
                        "voter set " + reply.version() + ": " + (reply.settled() ? "SETTLED" : "NOT_YET");
                    case Message.Released released ->
                        "I have taken off "
                                + released.grants().stream()
                                        .map(Message.GivenBack::vip)
                                        .collect(Collectors.joining(" "));
                    case Message.Notice notice ->
                        "you have "
                                + notice.known().assignments().stream()
                                        .map(Message.AssignedVip::vip)
                                        .collect(Collectors.joining(" "));
                    default -> null;
                });
    }

    private void tellEntry(List<Command> commands, List<Outcome> outcomes) {
        List<String> said = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            String words = words(commands.get(i));
            if (!words.isEmpty()) {
                said.add(
                        outcomes.get(i) instanceof Outcome.Refused refused
                                ? words + " REFUSED " + refused.cause()
                                : words);
            }
        }
        if (!said.isEmpty()) {
            tell("log: " + String.join("; ", said));
        }
    }

    private String words(Command command) {
        return switch (command) {
            case Command.AddMember add -> "add-member " + add.name();
            case Command.OpenSession open -> "open-session " + name(open.session());
            case Command.DescribeMember describe -> "";
            case Command.ExpireSession expire ->
                "expire-session " + name(expire.session()) + " under voter set " + expire.version();
            case Command.SetVip set -> "set-vip " + set.vip();
            case Command.Assign assign ->
                "assign " + assign.vip() + " to " + name(assign.session()) + " " + assign.reason();
            case Command.Revoke revoke -> "revoke " + revoke.vip() + " " + revoke.reason();
            case Command.Release release ->
                "release " + release.vip() + " by " + name(release.session()) + " " + release.reason();
            case Command.RecordClaim claim -> "record-claim " + claim.vip();
            case Command.RecordTiming timing ->
                "record-timing " + timing.vip() + ": announced "
                        + timing.timing().outageMillis() + " ms after its cause was detected";
            case Command.OpenReconfiguration open -> "open-reconfiguration " + open.epoch();
            case Command.ChangeVoters change ->
                "change-voters from set " + change.from() + " to "
                        + change.voters().keySet().stream().map(this::name).collect(Collectors.joining(" "));
            case Command.Settled settled -> "settled " + settled.version();
            default -> command.toString();
        };
    }

    private String name(SessionId session) {
        return name(session.node()) + "/" + session.epoch();
    }

    private String name(NodeId node) {
        return machines.values().stream()
                .filter(m -> m.id.equals(node))
                .findFirst()
                .orElseThrow()
                .name;
    }

    private String names(VoterSet voters) {
        return voters.members().keySet().stream().map(this::name).collect(Collectors.joining(" "));
    }

    /** A machine with one interface, and the agent on it. */
    private final class Machine implements RunningMember.Owner {
        private final String name;
        private final NodeId id;
        private final ClusterAddress address;
        private final SimulatedAddressTable addresses = new SimulatedAddressTable(() -> now, ETH0);
        private final Gates gates = new Gates();
        private @Nullable Assembly assembly;
        private List<String> seen = List.of();
        private boolean cut;
        private @Nullable Consensus replica;
        private Consensus.Applied appliedWhenCut = new Consensus.Applied(0, log.state());

        Machine(String name, int number) {
            this.name = name;
            this.id = new NodeId(number);
            this.address = ClusterAddress.parse("192.0.2." + number + ":8800");
        }

        void start() {
            AgentLoop mine = new AgentLoop("never started", () -> now, e -> fault("the loop failed", e));
            AgentLoop.Signal moved = mine.signal(() -> member().ifPresent(ClusterMember::consensusMoved));
            SimulatedLinkTable links = new SimulatedLinkTable();
            links.put(SimulatedLinkTable.up(ETH0, "eth0"));
            ScriptedJournal journal = new ScriptedJournal();
            journal.writeAtOnce();
            Consensus shared = log.openedBy(id, moved::raise);
            replica = shared;
            Host.Kernel kernel = new Host.Kernel(
                    addresses,
                    links,
                    new SimulatedRouteTable(ETH0),
                    new SimulatedFramePorts(),
                    Fence.byKernelFence(gates, TIMING));
            Host host = new Host(
                    id,
                    address,
                    mine,
                    () -> now,
                    () -> Instant.ofEpochSecond(0, now),
                    (to, message) -> send(this, to, message),
                    transcribed(shared),
                    journal,
                    new VoterTable(PromisedRecord.blank(), now),
                    kernel,
                    Host.Programs.none(),
                    Optional.empty(),
                    metrics);
            Assembly made = new Assembly(host, new MemberSettings(TIMING, DefaultInterface.named("eth0")));
            assembly = made;
            mine.turn(() -> made.startMember(CLUSTER, voters(), this));
            moved.raise();
        }

        /** The log as this machine reaches it, with each entry written down. */
        private Consensus transcribed(Consensus shared) {
            return (Consensus) Proxy.newProxyInstance(
                    Consensus.class.getClassLoader(), new Class<?>[] {Consensus.class}, (proxy, method, arguments) -> {
                        if (cut) {
                            return switch (method.getName()) {
                                case "applied" -> appliedWhenCut;
                                case "leadership" -> new Consensus.Leadership(false, null, 0);
                                case "raftMembers" -> new TreeMap<>();
                                case "paceHeartbeats" -> shared.paceHeartbeats();
                                case "useVoters", "reachableAgain", "stepDown", "close" -> null;
                                default -> CompletableFuture.failedFuture(new NoQuorumException("cut off"));
                            };
                        }
                        Object answer = method.invoke(shared, arguments);
                        if (method.getName().equals("changeRaftMembers")) {
                            tell("Raft group: "
                                    + ((SortedMap<?, ?>) arguments[0])
                                            .keySet().stream()
                                                    .map(node -> name((NodeId) node))
                                                    .collect(Collectors.joining(" ")));
                        }
                        if (method.getName().equals("propose")) {
                            transcribe((List<?>) arguments[0], (CompletableFuture<?>) answer);
                        }
                        return answer;
                    });
        }

        private void transcribe(List<?> commands, CompletableFuture<?> answer) {
            look();
            if (!answer.isCompletedExceptionally()) {
                tellEntry(
                        commands.stream().map(Command.class::cast).toList(),
                        ((List<?>) answer.join())
                                .stream().map(Outcome.class::cast).toList());
            }
        }

        private Optional<ClusterMember> member() {
            return Optional.ofNullable(assembly).flatMap(Assembly::member);
        }

        boolean hasLease() {
            return member().filter(in -> in.holder().mayHold()).isPresent();
        }

        void turn() {
            if (assembly != null) {
                assembly.parts().loop().turn(null);
            }
        }

        void received(Machine from, Message message) {
            Assembly running = assembly;
            if (running != null) {
                running.received(from.id, from.address, message);
                running.parts().loop().turnQueued();
            }
        }

        /** As when the process is killed: nobody takes anything off. */
        void kill() {
            tell(name + " is killed");
            assembly = null;
            if (log.isLedBy(id)) {
                throw new IllegalArgumentException("nobody elects a leader here");
            }
        }

        /** As after SIGTERM. */
        void stop() {
            tell(name + " is told to stop");
            if (assembly != null) {
                assembly.parts().loop().turn(() -> {
                    var unused = member().orElseThrow().stop().thenRun(() -> {
                        tell(name + " has stopped");
                        assembly = null;
                    });
                });
            }
        }

        void cut() {
            tell(name + " is cut off from the others");
            appliedWhenCut = Optional.ofNullable(replica).orElseThrow().applied();
            cut = true;
        }

        void heal() {
            tell(name + " reaches the others again");
            cut = false;
        }

        /** Tells what has changed on the interface. */
        void look() {
            if (gates.closed()) {
                tell(name + "'s kernel closes the gate: the lease has expired");
            }
            List<String> there = addresses.ours();
            there.stream().filter(a -> !seen.contains(a)).forEach(a -> tell(name + " has " + a));
            seen.stream().filter(a -> !there.contains(a)).forEach(a -> tell(name + " has " + a + " no more"));
            seen = there;
        }

        @Override
        public long raftIncarnation() {
            return 1;
        }

        @Override
        public void voterSetLearned(VoterSet voters) {}

        @Override
        public void removed() {
            tell(name + " knows that it was removed");
        }

        @Override
        public void rolledBack(ClusterAddress witness) {
            throw new AssertionError("taken for rolled back");
        }

        @Override
        public void notThisNode(String why) {
            throw new AssertionError(why);
        }

        @Override
        public void fault(String what, Throwable cause) {
            throw new AssertionError(what, cause);
        }
    }

    /** The kernel's fence as far as a transcript shows it: when the lease ends for what is granted. */
    private final class Gates implements KernelFence {
        private final Set<InetAddress> granted = new HashSet<>();
        private long deadline;

        /** Whether what was granted a moment ago is granted no more, because the lease ran out. */
        boolean closed() {
            boolean closed = now >= deadline && !granted.isEmpty();
            if (closed) {
                granted.clear();
            }
            return closed;
        }

        @Override
        public boolean begin(long deadlineNanos) {
            granted.clear();
            deadline = deadlineNanos;
            return now < deadline;
        }

        @Override
        public boolean extend(long deadlineNanos) {
            if (now >= deadline) {
                return false;
            }
            deadline = deadlineNanos;
            return true;
        }

        @Override
        public boolean guard(Collection<InetAddress> ips) {
            return true;
        }

        @Override
        public boolean grant(Collection<InetAddress> ips) {
            return granted.addAll(ips) || now < deadline;
        }

        @Override
        public void shut(Collection<InetAddress> ips) {
            ips.forEach(granted::remove);
        }

        @Override
        public void remove(Collection<InetAddress> ips) {
            ips.forEach(granted::remove);
        }
    }
}
