package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.Retired;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a lost cluster with a new one, and takes this node out of a cluster that was replaced.
 *
 * <ul>
 *   <li>After a request to recover: ask all members, and refuse unless the {@link Outage} allows it. Otherwise retire this node,
 *       and record that a new node founds the successor once all leases have expired.
 *   <li>After a notice that this node's cluster was replaced: retire this node immediately, record it, then acknowledge.
 *   <li>After either is on disk: notify the other members, and answer each datagram of the old cluster with a notice.
 *   <li>After a notice of another recovery of the same cluster: the later one replaces the earlier one.
 * </ul>
 *
 * <p>Must be used on the agent's loop.
 */
public final class RecoveryProtocol {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryProtocol.class);

    private static final int FIRST_LEVEL_WITH_RECOVERY = 3;

    /** A survey must finish well within the timeout of a REST request. */
    private static final int SURVEY_ROUNDS = 6;

    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(250);

    /** A majority that has answered for this long has had time to start its Raft peers and elect a leader. */
    private static final Duration STARTING = Duration.ofSeconds(10);

    /** Slow disks add the syncs of a start, of a split election and its repetition, and of the first sessions. */
    private static final int STARTING_SYNCS = 30;

    /** A startup or an election is shorter than this, and needs no survey. */
    private static final Duration LASTING = Duration.ofSeconds(2);

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /**
     * The number of members that are polled during an outage, in addition to the voters. Polling all would be too costly in a
     * large cluster.
     */
    private static final int WATCHED = 8;

    /** The node on which the protocol runs. */
    public interface Host {
        /** This node's cluster, even if it was replaced. */
        Optional<UUID> clusterId();

        /** Whether its cluster has removed this node. */
        boolean wasRemoved();

        boolean hasQuorum();

        /** Whether this node votes, and its Raft peer knows no leader. Leases may be renewed regardless. */
        default boolean lacksLeader() {
            return false;
        }

        /** False if a running member's Raft port is known to be blocked. */
        default boolean raftPortsAreOpen() {
            return true;
        }

        /** How long a sync takes on the slowest disk of the Raft peers; zero if all are fast. */
        default Duration slowestSync() {
            return Duration.ZERO;
        }

        Optional<VoterSet> voters();

        SurveyProbes probes();

        /** Asks the agent at that address for its state. */
        void askState(ClusterAddress member);

        /** Whether that agent has recently answered that it can never be this cluster's member again. */
        boolean isLost(ClusterAddress member);

        /** The voters' addresses in the data directory, which are known before {@link #voters} are. */
        List<ClusterAddress> contacts();

        /** The newest definitions as last read from disk. Does not block, and triggers a new read. */
        Optional<SavedDefinitions> definitions();

        /** How long a lease of this cluster may last after this node has stopped voting. */
        Duration longestLease();

        /** Permanently removes all VIPs and stops voting. */
        void retire();

        /** Writes the record, after all earlier ones. Runs {@code then} on the loop once it is on disk. */
        void write(RecoveryRecord record, Runnable then);
    }

    private final NodeId self;
    private final ClusterAddress address;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Host host;
    private final RetirementNotices notices;
    private final SilenceCheck signs;
    private final List<MemberSurvey> surveys = new ArrayList<>();
    private boolean watching;
    private long workedAt;

    /** The last survey of the current outage, and the time at which a new member last started to answer. */
    private Optional<MemberSurvey> latest = Optional.empty();

    private long unchangedSince;
    private Optional<RecoveryRecord> record;
    private CompletableFuture<Void> onDisk = CompletableFuture.completedFuture(null);

    /** @param record the persisted record */
    public RecoveryProtocol(
            NodeId self,
            ClusterAddress address,
            AgentLoop loop,
            Outbox outbox,
            Optional<RecoveryRecord> record,
            Host host) {
        this.self = self;
        this.address = address;
        this.loop = loop;
        this.outbox = outbox;
        this.record = record;
        this.host = host;
        this.notices = new RetirementNotices(self, address, loop, outbox);
        this.signs = new SilenceCheck(host);
    }

    /** Resumes notifying the members of replaced clusters. */
    public void start() {
        record.ifPresent(notices::announce);
    }

    /** Starts surveying the members whenever this node has had no quorum or no leader for a while. */
    public void watchOutages() {
        if (!watching) {
            watching = true;
            workedAt = loop.now();
            watch();
        }
    }

    private void watch() {
        long now = loop.now();
        if (!hasOutage()) {
            workedAt = now;
            latest = Optional.empty();
        }
        if (now - workedAt < LASTING.toNanos()) {
            loop.whenAwakeAfter(LOOK_AGAIN, this::watch);
            return;
        }
        loop.whenDone(survey(target().orElseThrow(), this::askWatched), (survey, failure) -> {
            if (latest.filter(before -> !hasNewcomer(survey, before)).isEmpty()) {
                unchangedSince = now;
            }
            latest = Optional.of(survey);
            watch();
        });
    }

    private boolean hasOutage() {
        return host.clusterId().isPresent() && replacedBy().isEmpty() && !host.wasRemoved() && !works();
    }

    private boolean works() {
        return host.hasQuorum() && !host.lacksLeader();
    }

    private void askWatched(MemberSurvey survey) {
        outbox.sendToAll(watched(survey), new Recovery.Ask(survey.clusterId()));
    }

    private List<ClusterAddress> watched(MemberSurvey survey) {
        return Stream.concat(survey.voters().stream(), survey.members().stream().limit(WATCHED))
                .filter(member -> !member.equals(address))
                .distinct()
                .toList();
    }

    private boolean hasNewcomer(MemberSurvey survey, MemberSurvey before) {
        return watched(survey).stream().anyMatch(member -> survey.answers(member) && !before.answers(member));
    }

    /** Why this member cannot commit changes; empty if it can, or if it has not surveyed the other members yet. */
    public Optional<Outage> outage() {
        return latest.filter(any -> hasOutage()).map(survey -> {
            Outage.Kind kind = kindOf(survey);
            List<ClusterAddress> needed = kind == Outage.Kind.STALLED ? watched(survey) : survey.voters();
            Outage seen = outage(kind, needed, survey);
            return seen.allowsRecovery() ? hidden(survey).orElse(seen) : seen;
        });
    }

    private Outage outage(Outage.Kind kind, List<ClusterAddress> needed, MemberSurvey survey) {
        return new Outage(
                kind,
                names(survey.voters().stream().filter(survey::answers), survey),
                names(needed.stream().filter(member -> !survey.answers(member)), survey));
    }

    /** Why a cluster that seems lost may be working. */
    private Optional<Outage> hidden(MemberSurvey survey) {
        return signs.in(survey).map(sign -> outage(sign.kind(), sign.members(), survey));
    }

    private List<String> names(Stream<ClusterAddress> members, MemberSurvey survey) {
        SavedDefinitions own = definitions(survey.clusterId());
        return members.map(own::nameOf).sorted().toList();
    }

    private Outage.Kind kindOf(MemberSurvey survey) {
        if (!survey.majorityAnswers()) {
            return survey.anyWithQuorum(survey.members()).isPresent()
                    ? Outage.Kind.QUORUM_ELSEWHERE
                    : Outage.Kind.NO_MAJORITY;
        }
        // A spare's lease does not show whether there is a leader. After a reset, a spare may have a voter's address.
        if (survey.anyWithQuorum(
                        survey.voters().stream().filter(survey::answers).toList())
                .isPresent()) {
            return Outage.Kind.QUORUM_ELSEWHERE;
        }
        // Leases need no leader. If the others could renew them, only a notice that may be lost would end those leases.
        boolean stalled = !survey.othersAreMajority()
                && latest.filter(before -> !hasNewcomer(survey, before)).isPresent()
                && loop.now() - unchangedSince
                        > STARTING.toNanos()
                                + STARTING_SYNCS * host.slowestSync().toNanos()
                && host.raftPortsAreOpen();
        return stalled ? Outage.Kind.STALLED : Outage.Kind.ELECTING;
    }

    public Optional<RecoveryRecord> record() {
        return record;
    }

    /** Completes when {@link #record} is on disk. */
    public CompletableFuture<Void> onDisk() {
        return onDisk;
    }

    public boolean retires(UUID clusterId) {
        return record.filter(known -> known.retires(clusterId)).isPresent();
    }

    /** The cluster that has replaced this node's cluster. */
    public Optional<RecoveredCluster> replacedBy() {
        return host.clusterId().filter(this::retires).flatMap(own -> record).map(RecoveryRecord::successor);
    }

    /** The cluster that a recovery on this node would replace. */
    public Optional<UUID> target() {
        return replacedBy().map(RecoveredCluster::id).or(host::clusterId);
    }

    /** Handles a datagram. Returns true if it was consumed and must not be passed on. */
    public boolean received(NodeId sender, ClusterAddress from, Message message) {
        switch (message) {
            case Recovery.Replaced notice -> replaced(from, notice);
            case Recovery.Noted noted -> notices.acknowledged(from, noted);
            case Recovery.Ask ask -> asked(sender, from, ask.clusterId());
            case Recovery.Answer answer -> surveysOf(answer.clusterId()).forEach(s -> s.heard(sender, from, answer));
            case Message.InCluster inside
            when retires(inside.clusterId()) -> {
                // Two retired nodes would answer each other's removals forever.
                if (!(inside instanceof Message.Notice)) {
                    notices.answer(sender, from, inside.clusterId());
                }
            }
            // A restarted member asks to join its own cluster, and must not be admitted to the new one.
            case Message.Join join when notices.awaits(from) -> notices.notifyNow(from);
            default -> {
                // A node outside any cluster also reports its level.
                if (!surveys.isEmpty()
                        && message instanceof Message.InCluster inside
                        && !(inside instanceof Message.LevelReply)) {
                    overheard(sender, from, inside);
                }
                return false;
            }
        }
        return true;
    }

    private void overheard(NodeId sender, ClusterAddress from, Message.InCluster message) {
        surveysOf(message.clusterId()).forEach(survey -> {
            survey.heard(sender, message instanceof Message.Probe probe ? probe.replyTo() : from);
            if (message instanceof Message.Beacon beacon) {
                survey.addVoters(beacon.voters());
            }
        });
    }

    private Stream<MemberSurvey> surveysOf(UUID clusterId) {
        return surveys.stream().filter(survey -> survey.clusterId().equals(clusterId));
    }

    private void asked(NodeId sender, ClusterAddress from, UUID clusterId) {
        if (retires(clusterId)) {
            notices.answer(sender, from, clusterId);
        } else if (host.clusterId().equals(Optional.of(clusterId)) && !host.wasRemoved()) {
            // A node that has lost its log knows only the voters, but the sender may have the definitions.
            surveysOf(clusterId).forEach(survey -> survey.addMembers(List.of(from)));
            boolean quorum = works();
            SavedDefinitions own = quorum ? SavedDefinitions.none(clusterId) : definitions(clusterId);
            outbox.send(
                    from,
                    new Recovery.Answer(
                            clusterId,
                            quorum,
                            own.logIndex(),
                            own.digest(),
                            host.voters().or(own::voters)));
        }
    }

    private SavedDefinitions definitions(UUID clusterId) {
        return host.definitions().orElseGet(() -> SavedDefinitions.none(clusterId));
    }

    private void replaced(ClusterAddress from, Recovery.Replaced notice) {
        RecoveredCluster by = notice.by();
        if (retires(by.id())) {
            notices.add(from, by.id());
        } else if (host.clusterId().equals(Optional.of(notice.clusterId())) && !retires(notice.clusterId())) {
            supersede(by, notice.clusterId());
        } else if (record.isPresent() && !record.get().successor().id().equals(by.id())) {
            RecoveredCluster known = record.get().successor();
            boolean rival = retires(notice.clusterId());
            if (known.id().equals(notice.clusterId()) || (rival && by.isAfter(known))) {
                supersede(by, known.id());
            } else if (rival) {
                notices.add(from, notice.clusterId());
            }
        }
        var unused = onDisk.thenRun(() -> outbox.send(from, new Recovery.Noted(notice.clusterId(), by.id())));
    }

    /** Surveys the members of {@link #target}, which must exist, for several rounds. */
    public CompletableFuture<MemberSurvey> survey() {
        return survey(target().orElseThrow(), this::askAll);
    }

    /** Surveys the newest cluster in {@link #record}, which must exist. For a node that belongs to no cluster. */
    public CompletableFuture<MemberSurvey> surveySuccessor() {
        return survey(record.orElseThrow().successor().id(), this::askAll);
    }

    private CompletableFuture<MemberSurvey> survey(UUID clusterId, Consumer<MemberSurvey> round) {
        MemberSurvey survey = newSurvey(clusterId);
        surveys.add(survey);
        CompletableFuture<MemberSurvey> done = new CompletableFuture<>();
        ask(survey, round, SURVEY_ROUNDS, done);
        return done;
    }

    private MemberSurvey newSurvey(UUID clusterId) {
        MemberSurvey survey = new MemberSurvey(clusterId, self, address);
        addKnownMembers(survey);
        return survey;
    }

    private void addKnownMembers(MemberSurvey survey) {
        if (!host.clusterId().equals(Optional.of(survey.clusterId()))) {
            // For a cluster that it has only heard of, this node knows the founder and the members that may have
            // joined.
            record.ifPresent(known -> {
                survey.addVoters(0, List.of(known.successor().founder()));
                known.retired().forEach(retired -> {
                    survey.addMembers(retired.voters());
                    survey.addMembers(retired.others());
                });
            });
            return;
        }
        survey.addVoters(0, host.contacts());
        host.voters().ifPresent(survey::addVoters);
        host.definitions().ifPresent(survey::addMembers);
    }

    private void ask(
            MemberSurvey survey, Consumer<MemberSurvey> round, int roundsLeft, CompletableFuture<MemberSurvey> done) {
        addKnownMembers(survey);
        if (roundsLeft == 0) {
            surveys.remove(survey);
            done.complete(survey);
            return;
        }
        round.accept(survey);
        if (roundsLeft == SURVEY_ROUNDS - 1) {
            signs.probe(survey);
        }
        signs.askStates(survey);
        loop.after(BETWEEN_ROUNDS, () -> ask(survey, round, roundsLeft - 1, done));
    }

    private void askAll(MemberSurvey survey) {
        outbox.sendToAll(survey.members(), new Recovery.Ask(survey.clusterId()));
        if (hasOlderReleases(survey.clusterId())) {
            // Older releases drop that request, but answer a Hello with a beacon.
            outbox.sendToAll(survey.members(), new Message.Founding.Hello(self, address));
        }
    }

    /** A lost majority may return with the release that it ran, and must then learn that it was replaced. */
    private boolean hasOlderReleases(UUID clusterId) {
        return host.clusterId().equals(Optional.of(clusterId))
                && definitions(clusterId).level() < FIRST_LEVEL_WITH_RECOVERY;
    }

    /** Why the surveyed cluster must not be replaced; empty if it may be. */
    public Optional<Denial> refusal(MemberSurvey survey) {
        if (!target().equals(Optional.of(survey.clusterId()))) {
            return Optional.of(Denial.Plain.JUST_RECOVERED);
        }
        if (replacedBy().isPresent()) {
            return survey.anyReached()
                    .<Denial>map(Denial.SuccessorAnswers::new)
                    .or(() -> hidden(survey).map(Denial.ClusterHidden::new));
        }
        if (host.wasRemoved()) {
            return Optional.of(Denial.Plain.RECOVERY_ON_REMOVED_NODE);
        }
        if (works()) {
            return Optional.of(Denial.Plain.HAS_QUORUM);
        }
        return switch (kindOf(survey)) {
            case QUORUM_ELSEWHERE ->
                Optional.of(new Denial.QuorumElsewhere(
                        survey.anyWithQuorum(survey.members()).orElseThrow()));
            case ELECTING ->
                Optional.of(new Denial.VotersAnswer(
                        survey.answeringVoters(), survey.voters().size()));
            case NO_MAJORITY, STALLED, OTHER_SECRET, TCP_ONLY, ADDRESS_LOST ->
                hidden(survey).map(Denial.ClusterHidden::new);
        };
    }

    /**
     * Replaces the surveyed cluster, unless {@link #refusal} forbids it. Once that is {@link #onDisk}, the agent must restart.
     */
    public Optional<Denial> recover(
            MemberSurvey survey, SavedDefinitions definitions, UUID successor, long nowEpochMillis) {
        Optional<Denial> refusal = refusal(survey);
        if (refusal.isEmpty()) {
            supersede(
                    new RecoveredCluster(successor, NumberFloor.timeOfRecovery(nowEpochMillis, record), address),
                    survey,
                    Optional.of(
                            new NextNode(self.value(), true, host.longestLease().toNanos(), definitions)));
        }
        return refusal;
    }

    /** Records that a new node joins the surveyed successor. Once that is {@link #onDisk}, the agent must restart. */
    public Optional<Denial> rejoin(MemberSurvey survey, SavedDefinitions definitions) {
        Optional<Denial> refusal = refusalToRejoin(survey);
        if (refusal.isEmpty()) {
            write(record.orElseThrow().withNext(Optional.of(new NextNode(self.value(), false, 0, definitions))));
        }
        return refusal;
    }

    /** Why this machine cannot join the surveyed successor now; empty if it can. */
    public Optional<Denial> refusalToRejoin(MemberSurvey survey) {
        RecoveryRecord known = record.orElseThrow();
        if (!known.successor().id().equals(survey.clusterId())
                || known.next().filter(NextNode::founds).isPresent()) {
            return Optional.of(Denial.Plain.RECOVERED_AGAIN);
        }
        if (!survey.reaches(known.successor().founder())) {
            return Optional.of(new Denial.FounderSilent(known.successor().founder()));
        }
        return Optional.empty();
    }

    /** Records that the new node has migrated everything to the successor cluster. */
    public void finished() {
        record.ifPresent(known -> write(known.withNext(Optional.empty())));
    }

    /** Retires the cluster. A pending founding is abandoned, but a pending rejoin continues. */
    private void supersede(RecoveredCluster by, UUID clusterId) {
        supersede(by, newSurvey(clusterId), record.flatMap(RecoveryRecord::next).filter(next -> !next.founds()));
    }

    private void supersede(RecoveredCluster by, MemberSurvey old, Optional<NextNode> next) {
        List<Retired> retired =
                new ArrayList<>(record.map(RecoveryRecord::retired).orElse(List.of()));
        retired.add(new Retired(
                old.clusterId(),
                old.voters(),
                old.members().stream().filter(m -> !old.voters().contains(m)).toList(),
                hasOlderReleases(old.clusterId())));
        LOG.atWarn()
                .addKeyValue("cluster", old.clusterId())
                .addKeyValue("successor", by.id())
                .addKeyValue("founder", by.founder())
                .log("a recovery has created a new cluster, which replaces this node's cluster");
        write(new RecoveryRecord(by, retired, next));
        if (replacedBy().isPresent()) {
            host.retire();
        }
    }

    private void write(RecoveryRecord next) {
        record = Optional.of(next);
        CompletableFuture<Void> written = new CompletableFuture<>();
        onDisk = written;
        host.write(next, () -> {
            notices.announce(next);
            written.complete(null);
        });
    }
}
