package dev.quorumvip.agent.quorum.session;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.session;
import static dev.quorumvip.agent.testkit.Sample.voters;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.protocol.MessagePages.Page;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A {@link SessionClient} of node A. The test controls its log, its disk and the other voters. */
final class SessionBench implements SessionClient.Events, AutoCloseable {
    static final Duration LEASE = Duration.ofMillis(500);
    static final SortedMap<String, String> LABELS = new TreeMap<>(Map.of("zone", "a"));
    static final List<MacAddress> MACS = List.of(MacAddress.parse("02:00:5e:10:00:01"));
    static final Duration PROMISE = Duration.ofMillis(2_450);

    /** The log index of the entry that opens the first session: it follows the seven of {@link Sample#found}. */
    static final long OPENED_AT = 8;

    private static final VoterSet VOTERS = voters(3, A, B, C);

    final LoopBench loop = new LoopBench();
    final ScriptedConsensus log = new ScriptedConsensus();
    final ScriptedJournal journal = new ScriptedJournal();
    final Outgoing outbox = new Outgoing();

    /** The calls of {@link SessionClient.Events}, in order. */
    final List<String> told = new ArrayList<>();

    /** Runs inside {@link SessionClient.Events#confirmed}. */
    Runnable whenConfirmed = () -> {};

    private final SessionClient client;

    SessionBench() {
        Sample.found(log);
        LeaseVoter ownVoter = new LeaseVoter(
                new VoterTable(PromisedRecord.blank(), loop.clock.nanos()), journal, loop.clock::nanos, r -> {});
        client = new SessionClient(A, CLUSTER, VOTERS, loop.loop, outbox, log, journal, ownVoter, LEASE, PROMISE, this);
    }

    SessionClient client() {
        return client;
    }

    void tick() {
        loop.run(() -> client.tick(Optional.empty()));
    }

    /** Completes all writes to disk. */
    void disk() {
        loop.run(journal::confirm);
    }

    /** Lets the loop handle the outcome of proposals. */
    void settle() {
        loop.run(() -> {});
    }

    /** Opens epoch 1 and sends round 1. The node's own promise as a voter is not on disk yet. */
    void open() {
        tick();
        disk();
        log.takeProposed();
        log.commit();
        settle();
    }

    /** The same, with round 1 confirmed by B and by the node itself. */
    void openAndConfirm() {
        open();
        disk();
        ack(B, 1);
    }

    void ack(NodeId voter, long round) {
        ack(voter, round, VOTERS.version());
    }

    void ack(NodeId voter, long round, VoterSetVersion version) {
        ack(voter, round, version, known(OPENED_AT, client.epoch()));
    }

    void ack(NodeId voter, long round, Knowledge known) {
        ack(voter, round, VOTERS.version(), known);
    }

    private void ack(NodeId voter, long round, VoterSetVersion version, Knowledge known) {
        loop.run(() ->
                client.answered(voter, new Message.Ack(CLUSTER, session(A, client.epoch()), round, version, known)));
    }

    void refuse(NodeId voter, RefusalReason reason, Knowledge known) {
        loop.run(() ->
                client.answered(voter, new Message.Refusal(CLUSTER, session(A, client.epoch()), 1, reason, known)));
    }

    void learn(Knowledge known) {
        loop.run(() -> client.learn(known));
    }

    Knowledge known(long index, long openEpoch, AssignedVip... assigned) {
        return new Knowledge(A, index, Optional.empty(), VOTERS, MemberState.MEMBER, openEpoch, List.of(assigned));
    }

    Knowledge known(long index, long openEpoch, VoterSet voters) {
        return new Knowledge(A, index, Optional.empty(), voters, MemberState.MEMBER, openEpoch, List.of());
    }

    boolean valid() {
        SessionLease lease = client.lease();
        return lease != null && lease.validAt(loop.clock.nanos());
    }

    @Override
    public void close() {
        loop.close();
    }

    @Override
    public SessionClient.NodeReport report(long round) {
        return new SessionClient.NodeReport(true, 42, new Page<>(1, List.of()));
    }

    @Override
    public Command.DescribeMember description() {
        return new Command.DescribeMember(A, LABELS, MACS);
    }

    @Override
    public void renewing(Message.Renew renew) {}

    @Override
    public void refused(RefusalReason reason) {
        told.add("refused " + reason);
    }

    @Override
    public void sessionChanged() {
        told.add("session changed");
    }

    @Override
    public void bringInLine() {
        told.add("bring in line");
    }

    @Override
    public void confirmed(Duration roundTrip, Duration marginLeft) {
        whenConfirmed.run();
        told.add("confirmed");
    }

    @Override
    public void voterSetLearned(VoterSet voters) {
        told.add("voters " + voters.version());
    }

    @Override
    public void outlived() {
        told.add("outlived");
    }

    @Override
    public void removedFromCluster() {
        told.add("removed");
    }
}
