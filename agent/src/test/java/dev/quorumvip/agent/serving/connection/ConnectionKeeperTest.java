package dev.quorumvip.agent.serving.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.ClientMessage;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.Clients.Neighbor;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Translated;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes 1 and 2 vote; 3 and 4 are spares. */
class ConnectionKeeperTest {
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final InetAddress VIP = InetAddress.ofLiteral("192.0.2.50");
    private static final InetAddress CLIENT = InetAddress.ofLiteral("192.0.2.100");
    private static final InetAddress CONTAINER = InetAddress.ofLiteral("10.88.0.2");
    private static final MacAddress MAC = MacAddress.parse("02:00:5e:10:00:01");
    private static final int INTERFACE = 2;
    private static final Duration STEP = Duration.ofMillis(2);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SettableClock clock = new SettableClock();
    private final Map<ClusterAddress, Node> nodes = new HashMap<>();
    private final List<Runnable> inFlight = new ArrayList<>();
    private ClusterState state = ClusterState.unfounded();
    private AddressPolicy policy = AddressPolicy.DEFAULT;
    private int sent;
    private int loseEvery = Integer.MAX_VALUE;

    @BeforeEach
    void form() {
        commit(new Command.Found(CLUSTER, new NodeId(1), "n1", address(1)));
        for (int n = 1; n <= 4; n++) {
            if (n > 1) {
                commit(new Command.AddMember(new NodeId(n), "n" + n, address(n)));
            }
            start(n, new SimulatedConnectionTable(), 1);
        }
        commit(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.50/24"))));
    }

    @Test
    void aSpareResetsTheClientsOfASpareThatFailedAlthoughDatagramsAreLost() {
        loseEvery = 7;
        node(3).take();
        List<Connection> open = node(3).accept(1_000);
        node(3).kernel.neighbors.add(new NeighborEntry(INTERFACE, CLIENT, MAC));
        node(3).kernel.neighbors.add(new NeighborEntry(INTERFACE + 1, CONTAINER, MAC));
        pass(SECOND.multipliedBy(5));

        node(3).fail();
        node(4).take();
        pass(SECOND.multipliedBy(2));

        assertThat(node(4).kernel.tickled).isEqualTo(Set.copyOf(open));
        assertThat(node(4).solicited).containsExactly(new Neighbor(VIP, CLIENT, MAC));
    }

    @Test
    void aNodeThatWasIdleListsItsClientsAtOnce() {
        pass(SECOND.multipliedBy(31));
        node(3).take();
        List<Connection> open = node(3).accept(3);
        pass(SECOND.dividedBy(2));

        node(3).fail();
        node(4).take();
        pass(SECOND);

        assertThat(node(4).kernel.tickled).isEqualTo(Set.copyOf(open));
    }

    @Test
    void aReleaseIncludesConnectionsThatWereNeverListed() {
        node(3).take();
        pass(SECOND);
        List<Connection> open = node(3).accept(3);

        node(3).release();
        CompletableFuture<Void> finished = node(3).keeper.finish();
        node(4).take();
        pass(Duration.ofMillis(100));

        assertThat(finished).isDone();
        assertThat(node(3).kernel.entries).isEmpty();
        assertThat(node(4).kernel.tickled).containsExactlyInAnyOrderElementsOf(open);
    }

    @Test
    void aVoterThatRestartsGetsTheListAgain() {
        node(2).take();
        List<Connection> open = node(2).accept(1_000);
        pass(SECOND);
        start(1, new SimulatedConnectionTable(), 2);
        pass(ListPublisher.REFRESH.plus(SECOND));

        node(2).fail();
        node(1).take();
        pass(SECOND);

        assertThat(node(1).kernel.tickled).isEqualTo(Set.copyOf(open));
    }

    @Test
    void connectionsStayWhileTheVipIsNowhereAndWhenItReturns() {
        node(3).take();
        node(3).accept(3);
        node(3).release();
        pass(SECOND.multipliedBy(2));
        node(3).take();
        pass(SECOND.multipliedBy(2));

        assertThat(node(3).kernel.entries).hasSize(3);
        assertThat(node(3).kernel.tickled).isEmpty();
    }

    @Test
    void aVipThatWasElsewhereMeanwhileLosesOnlyItsOldConnections() {
        node(3).take();
        node(3).accept(3);
        node(3).release();
        node(4).take();
        node(4).release();
        node(3).take();
        List<Connection> fresh = node(3).accept(1);
        pass(SECOND);

        assertThat(node(3).kernel.entries)
                .extracting(ConnectionTable.Entry::connection)
                .isEqualTo(fresh);
    }

    @Test
    void aVoterThatLagsEndsNothing() {
        node(4).take();
        node(1).lagging = Optional.of(state);
        node(4).release();
        node(3).take();
        node(3).accept(3);
        node(3).release();
        pass(SECOND);
        start(3, node(3).kernel, 2);
        pass(SECOND);

        assertThat(node(3).kernel.entries).hasSize(3);
    }

    @Test
    void aRestartedAgentClosesTheConnectionsOfItsPreviousRun() {
        node(3).take();
        List<Connection> open = node(3).accept(3);
        SimulatedConnectionTable kernel = node(3).kernel;
        node(3).fail();
        node(4).take();
        pass(SECOND.multipliedBy(3));
        start(3, kernel, 2);
        pass(SECOND);

        assertThat(kernel.entries).isEmpty();
        assertThat(node(4).kernel.tickled).containsExactlyInAnyOrderElementsOf(open);
    }

    @Test
    void anAddressThatIsStillLocalKeepsItsSockets() {
        node(3).take();
        node(3).accept(3);
        node(3).kernel.local.add(VIP);
        node(3).release();
        node(4).take();
        pass(SECOND);

        assertThat(node(3).kernel.entries).hasSize(3);
    }

    @Test
    void aServerBehindNatIsResetUnlessItBelongsToAService() {
        Connection backend = new Connection(CLIENT, 40_000, CONTAINER, 80);
        Translated translated = new Translated(new Connection(VIP, 80, CLIENT, 40_000), backend);
        node(3).take();
        node(3).kernel.entries.add(translated);
        node(3).release();
        node(4).take();
        pass(SECOND);
        assertThat(node(3).kernel.reset).containsExactly(backend);

        define(new AddressPolicy(true, true, true));
        node(4).kernel.entries.add(translated);
        node(4).release();
        node(1).take();
        pass(SECOND);
        assertThat(node(4).kernel.reset).isEmpty();
        assertThat(node(1).kernel.tickled).containsExactly(translated.connection());
    }

    @Test
    void theClientsOfADeletedVipAreResetAlthoughTheyAnswerLate() {
        node(3).kernel.reachable = false;
        List<Connection> open = deleteWithClients();
        pass(SECOND.multipliedBy(20));

        node(3).kernel.reachable = true;
        pass(SECOND.multipliedBy(15));

        assertThat(node(3).kernel.reset).containsExactlyInAnyOrderElementsOf(open);
    }

    @Test
    void aResetThatFailedIsRepeated() {
        node(3).kernel.outOfSockets = true;
        List<Connection> open = deleteWithClients();

        node(3).kernel.outOfSockets = false;
        pass(SECOND);

        assertThat(node(3).kernel.reset).containsExactlyInAnyOrderElementsOf(open);
    }

    /** A client may have connected again from the same port. */
    @Test
    void resetsEndWhenTheAddressIsBack() {
        node(3).kernel.reachable = false;
        deleteWithClients();

        node(3).kernel.local.add(VIP);
        node(3).kernel.reachable = true;
        pass(SECOND.multipliedBy(40));

        assertThat(node(3).kernel.reset).isEmpty();
    }

    @Test
    void clientsThatNeverAnswerAreGivenUp() {
        node(3).kernel.reachable = false;
        deleteWithClients();
        pass(SECOND.multipliedBy(70));

        assertThat(node(3).kernel.resetAttempts).isEqualTo(8);
    }

    private List<Connection> deleteWithClients() {
        node(3).take();
        List<Connection> open = node(3).accept(3);
        node(3).release();
        commit(new Command.DeleteVip("web"));
        pass(SECOND);
        assertThat(node(3).kernel.resetAttempts).isPositive();
        return open;
    }

    @Test
    void keepLeavesConnectionsAloneButStillNotifiesNeighbors() {
        define(new AddressPolicy(false, true, false));
        node(3).take();
        node(3).accept(3);
        node(3).kernel.neighbors.add(new NeighborEntry(INTERFACE, CLIENT, MAC));
        node(3).release();
        node(4).take();
        pass(SECOND);

        assertThat(node(3).kernel.entries).hasSize(3);
        assertThat(node(4).kernel.tickled).isEmpty();
        assertThat(node(4).solicited).hasSize(1);
    }

    @Test
    void aRoutedVipWithoutConnectionsCausesNoTraffic() {
        define(new AddressPolicy(true, false, false));
        node(3).take();
        node(3).kernel.neighbors.add(new NeighborEntry(INTERFACE, CLIENT, MAC));
        pass(SECOND.multipliedBy(2));
        sent = 0;
        pass(SECOND.multipliedBy(10));

        assertThat(sent).isZero();
    }

    @Test
    void pastTheLimitTheFormerHolderStillClosesAllSockets() {
        node(3).take();
        node(3).accept(ConnectionKeeper.MOST_CONNECTIONS + 500);
        node(3).release();
        node(4).take();
        pass(SECOND.multipliedBy(2));

        assertThat(node(3).kernel.entries).isEmpty();
        assertThat(node(4).kernel.tickled).hasSize(ConnectionKeeper.MOST_CONNECTIONS);
    }

    private void define(AddressPolicy now) {
        policy = now;
        nodes.values().forEach(node -> node.keeper.defined(Map.of(VIP, now)));
    }

    private void start(int number, SimulatedConnectionTable kernel, long epoch) {
        clock.advance(STEP);
        Node node = new Node(number, kernel, epoch);
        commit(new Command.OpenSession(node.session));
        nodes.put(address(number), node);
        node.keeper.start(List.of());
        node.keeper.defined(Map.of(VIP, policy));
    }

    private void commit(Command command) {
        ClusterState.Applied applied = state.apply(command);
        assertThat(applied.outcome()).as("%s", command).isEqualTo(new Outcome.Accepted());
        state = applied.state();
    }

    private void pass(Duration time) {
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            clock.advance(STEP);
            List<Runnable> arriving = List.copyOf(inFlight);
            inFlight.clear();
            arriving.forEach(Runnable::run);
            nodes.values().forEach(node -> node.loop.turn(null));
        }
    }

    private Node node(int number) {
        return Optional.ofNullable(nodes.get(address(number))).orElseThrow();
    }

    private static ClusterAddress address(int number) {
        return ClusterAddress.parse("10.0.0." + number + ":8800");
    }

    private final class Node implements ConnectionKeeper.Member {
        private final ClusterAddress address;
        private final SessionId session;
        private final SimulatedConnectionTable kernel;
        private final AgentLoop loop = new AgentLoop("unstarted", clock, e -> {});
        private final ConnectionKeeper keeper;
        private final Set<Neighbor> solicited = new HashSet<>();
        private Optional<ClusterState> lagging = Optional.empty();
        private int accepted;

        Node(int number, SimulatedConnectionTable kernel, long epoch) {
            this.address = address(number);
            this.session = new SessionId(new NodeId(number), epoch);
            this.kernel = kernel;
            this.keeper = new ConnectionKeeper(address, loop, kernel, this);
        }

        void take() {
            commit(new Command.Assign("web", session, TransitionReason.FIRST_ASSIGNMENT, 1));
            keeper.holds(List.of(new ServedAddress(VIP, state.lastGrant(), INTERFACE, true)));
        }

        List<Connection> accept(int count) {
            List<Connection> connections = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Connection connection = new Connection(VIP, 5432, CLIENT, 1_024 + accepted++);
                connections.add(connection);
                kernel.entries.add(new Socket(connection, 0, accepted));
            }
            return connections;
        }

        void release() {
            keeper.holds(List.of());
            unassign();
        }

        void fail() {
            nodes.remove(address);
            unassign();
        }

        private void unassign() {
            commit(new Command.Release(
                    "web", new GrantNumber(state.lastGrant()), session, TransitionReason.NODE_STOPPING));
        }

        @Override
        public Collection<ClusterAddress> voters() {
            return List.of(address(1), address(2));
        }

        @Override
        public long epoch() {
            return session.epoch();
        }

        @Override
        public ClusterState replica() {
            return lagging.orElse(state);
        }

        @Override
        public void send(ClusterAddress to, ClientMessage message) {
            byte[] datagram = MessageCodec.encode(new Message.AboutClients(CLUSTER, message));
            if (++sent % loseEvery != 0) {
                inFlight.add(() -> Optional.ofNullable(nodes.get(to))
                        .ifPresent(node -> node.keeper.received(session.node(), address, decode(datagram))));
            }
        }

        private static ClientMessage decode(byte[] datagram) {
            try {
                return ((Message.AboutClients) MessageCodec.decode(datagram)).body();
            } catch (PacketFormatException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void solicit(ServedAddress served, List<Neighbor> neighbors) {
            solicited.addAll(neighbors);
        }
    }
}
