package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Writes into the log how long each move of a VIP took: many in one entry, and never during a failover. The node that led
 * during a move records it, even if it no longer leads. If a report is lost, the holder repeats it.
 */
public final class TimingRecorder {
    private static final Duration GATHER = Duration.ofMillis(250);

    /** A command has at most about 250 bytes, and an entry 128 KiB. */
    private static final int MOST_IN_AN_ENTRY = 256;

    /** The test of a silent machine must not take CPU time from the failover. */
    private static final Duration TEST_AFTER = Duration.ofMillis(75);

    private final AgentLoop loop;
    private final Consensus consensus;
    private final BooleanSupplier busy;
    private final SignsOfLife signs;
    private final Stopwatch watch;
    private final Map<GrantNumber, Command.RecordTiming> gathered = new TreeMap<>();
    private final Alarm next;
    private Optional<PortWatch.Connector> connector = Optional.empty();
    private boolean recording;

    /** @param busy whether the leader has more urgent work */
    public TimingRecorder(NodeId self, AgentLoop loop, Consensus consensus, NodeTable peers, BooleanSupplier busy) {
        this.loop = loop;
        this.consensus = consensus;
        this.busy = busy;
        this.signs = new SignsOfLife(peers);
        this.watch = new Stopwatch(self, signs);
        this.next = new Alarm(loop, this::record);
    }

    /**
     * From now on tests whether the machine of an expired session still answers.
     *
     * @param unserved how much longer the voters' promise is than the lifetime of an address
     */
    public void use(PortWatch.Connector machines, Duration unserved) {
        connector = Optional.of(machines);
        signs.promiseOutlastsAddressesBy(unserved);
    }

    public void renewed(Message.Renew renew) {
        signs.renewed(renew);
    }

    public void lapsed(Collection<SessionId> sessions, long now) {
        watch.lapsed(sessions, now);
    }

    public void closed(SessionId session) {
        watch.closed(session, loop.now())
                .ifPresent(ifReachable -> loop.after(TEST_AFTER, () -> test(session.node(), ifReachable)));
    }

    private void test(NodeId node, Runnable ifReachable) {
        Optional<Member> member = consensus.applied().state().member(node);
        if (connector.isPresent() && member.isPresent()) {
            loop.whenDone(connector.get().answers(member.get().address()), (answered, failure) -> {
                if (Boolean.TRUE.equals(answered)) {
                    ifReachable.run();
                }
            });
        }
    }

    /** A former holder reports how long applications have been down. */
    public void wereDown(NodeId sender, Message.Downtimes said) {
        if (sender.equals(said.session().node())) {
            watch.wereDown(said.session(), said.downtimes(), loop.now());
        }
    }

    public void givenBack(Message.Released released) {
        released.grants().forEach(each -> watch.givenBack(each.vip(), each.grant(), loop.now()));
    }

    public void observe(ClusterState state, boolean leading) {
        watch.observe(state, leading, loop.now());
    }

    /** The leader is sending the node with this session its assignments. */
    public void told(SessionId session) {
        watch.told(session, loop.now());
    }

    /** A holder reports how long it took. Moves that this node has not measured are ignored. */
    public void took(NodeId sender, Message.Timings timings) {
        if (!sender.equals(timings.session().node())) {
            return;
        }
        timings.timings()
                .forEach(timing -> watch.took(timings.session(), timing)
                        .ifPresent(command -> gathered.put(timing.grant(), command)));
        if (!gathered.isEmpty()) {
            next.within(GATHER);
        }
    }

    public void leadershipChanged() {
        watch.forgetLapses();
    }

    private Command withDetection(Command.RecordTiming taken) {
        return new Command.RecordTiming(
                taken.vip(), taken.grant(), taken.timing().withDetection(watch.detectionMillis(taken.grant())));
    }

    private void record() {
        if (recording || gathered.isEmpty()) {
            return;
        }
        if (busy.getAsBoolean()) {
            next.within(GATHER);
            return;
        }
        List<GrantNumber> grants =
                gathered.keySet().stream().limit(MOST_IN_AN_ENTRY).toList();
        List<Command> entry =
                grants.stream().map(gathered::remove).map(this::withDetection).toList();
        recording = true;
        loop.whenDone(consensus.propose(entry), (outcomes, failure) -> {
            recording = false;
            record();
        });
    }
}
