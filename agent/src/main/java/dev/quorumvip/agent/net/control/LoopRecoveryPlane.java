package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.net.rest.ClusterUnavailableException;
import dev.quorumvip.agent.net.rest.ConflictException;
import dev.quorumvip.agent.net.rest.RecoveryPlane;
import dev.quorumvip.agent.quorum.lifecycle.NodeRecovery;
import dev.quorumvip.agent.quorum.recovery.MemberSurvey;
import dev.quorumvip.agent.quorum.recovery.RecoveryProtocol;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.serving.local.HolderParts;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.SavedDefinitionViews;
import dev.quorumvip.agent.status.catalogue.DenialText;
import dev.quorumvip.agent.storage.definition.FormerVips;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Carries out REST requests about a lost cluster on the agent's loop. Any other thread may call it. */
final class LoopRecoveryPlane implements RecoveryPlane {
    /** The server's own time limit for the whole request ends the wait earlier. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final String IN_NO_CLUSTER = "this node is in no cluster: run the recovery on a surviving member";

    private final HolderParts parts;
    private final AgentLoop loop;
    private final NodeRecovery recovery;
    private final RecoveryProtocol protocol;
    private final Path dataDirectory;
    private final Waiter waiter;

    LoopRecoveryPlane(HolderParts parts, NodeRecovery recovery, Path dataDirectory, Waiter waiter) {
        this.dataDirectory = dataDirectory;
        this.parts = parts;
        this.loop = parts.loop();
        this.recovery = recovery;
        this.protocol = recovery.protocol();
        this.waiter = waiter;
    }

    /**
     * The view with the newest definitions on this node's disk, if the node has no quorum. After a restart its replica
     * shows only the last snapshot, and a node without a vote has no replica.
     *
     * @param known asks for the view of the replica or the leader
     * @param after how long the quorum must have been missing
     */
    Optional<View> withNewest(Supplier<Optional<View>> known, Duration after) {
        CompletableFuture<Optional<SavedDefinitions>> reading = loop.askForLater(() -> recovery.lacksQuorumFor(after)
                ? recovery.readDefinitions()
                : CompletableFuture.completedFuture(Optional.empty()));
        Optional<View> view = known.get();
        return waiter.orElse(reading, Optional::<SavedDefinitions>empty)
                .filter(saved -> view.isEmpty() || saved.logIndex() > view.get().logIndex())
                .map(saved -> {
                    View older = view.orElse(ClusterStatusReport.NOTHING);
                    return older.withVips(SavedDefinitionViews.statuses(saved, older.vips()));
                })
                .or(() -> view);
    }

    boolean lacksQuorum() {
        return waiter.orElse(loop.ask(() -> !recovery.hasQuorum()), () -> false);
    }

    @Override
    public RecoveryPlan plan() throws ClusterUnavailableException {
        Optional<UUID> from = onLoop(this::recoveredFrom);
        if (onLoop(protocol::target).isEmpty()) {
            return new RecoveryPlan(
                    null, from.map(UUID::toString).orElse(null), IN_NO_CLUSTER, 0, List.of(), List.of(), List.of());
        }
        MemberSurvey survey = await(loop.askForLater(protocol::survey));
        SavedDefinitions own = definitions(survey);
        Optional<String> refusal =
                onLoop(() -> protocol.refusal(survey)).map(DenialText::of).map(DenialText::message);
        return RecoveryPlans.of(survey, own, from, refusal, parts.nodeDefault().isNone());
    }

    private Optional<UUID> recoveredFrom() {
        return protocol.record()
                .filter(known ->
                        protocol.target().map(known.successor().id()::equals).orElse(true))
                .map(known -> known.retired().getLast().clusterId());
    }

    @Override
    public Recovered recover(UUID clusterId) throws ConflictException, ClusterUnavailableException {
        if (!onLoop(() -> protocol.retires(clusterId))) {
            Optional<UUID> target = onLoop(protocol::target);
            if (!target.equals(Optional.of(clusterId))) {
                throw new ConflictException(
                        "clusterId",
                        ProblemReason.CONFLICT,
                        target.map(own -> "this node's cluster is " + own + ", not " + clusterId)
                                .orElse(IN_NO_CLUSTER));
            }
            MemberSurvey survey = await(loop.askForLater(protocol::survey));
            SavedDefinitions own = definitions(survey);
            refuse(onLoop(() -> protocol.retires(clusterId)
                    ? Optional.empty()
                    : restartUnless(protocol.recover(
                            survey, own, UUID.randomUUID(), parts.wallClock().millis()))));
        }
        RecoveredCluster successor = written().successor();
        return new Recovered(
                successor.id().toString(),
                clusterId.toString(),
                null,
                successor.founder().toString());
    }

    @Override
    public Recovered rejoin() throws ConflictException, ClusterUnavailableException {
        if (onLoop(protocol::replacedBy).isPresent()) {
            MemberSurvey survey = await(loop.askForLater(protocol::survey));
            SavedDefinitions own = definitions(survey);
            refuse(onLoop(() -> restartUnless(protocol.rejoin(survey, own))));
        } else if (onLoop(recovery::awaitsRejoin)) {
            MemberSurvey survey = await(loop.askForLater(protocol::surveySuccessor));
            refuse(await(loop.askForLater(() -> recovery.joinSuccessor(survey))));
        } else if (!onLoop(this::hasRejoined)) {
            throw new ConflictException(
                    "clusterId",
                    ProblemReason.CONFLICT,
                    "no member has notified this node of a recovery. Run 'quorumvip recover' on a surviving member "
                            + "first. If you already did, check that UDP traffic from that member reaches this node's "
                            + "cluster port");
        }
        RecoveryRecord record = written();
        return new Recovered(
                record.successor().id().toString(),
                record.retired().getLast().clusterId().toString(),
                record.next()
                        .filter(next -> !next.founds())
                        .flatMap(next ->
                                FormerVips.describe(dataDirectory, new NodeId(next.former()), next.definitions()))
                        .orElse(null),
                record.successor().founder().toString());
    }

    private boolean hasRejoined() {
        return recovery.pending().isPresent()
                || recovery.clusterId().filter(recovery::isRecovered).isPresent();
    }

    private Optional<Denial> restartUnless(Optional<Denial> refusal) {
        if (refusal.isEmpty()) {
            recovery.restartOnceWritten();
        }
        return refusal;
    }

    private static void refuse(Optional<Denial> refusal) throws ConflictException {
        if (refusal.isPresent()) {
            DenialText text = DenialText.of(refusal.get());
            throw new ConflictException("clusterId", text.reason(), text.message());
        }
    }

    private SavedDefinitions definitions(MemberSurvey survey) throws ClusterUnavailableException {
        return await(loop.askForLater(recovery::readDefinitions))
                .orElseGet(() -> SavedDefinitions.none(survey.clusterId()));
    }

    private RecoveryRecord written() throws ClusterUnavailableException {
        return await(loop.askForLater(() -> {
            RecoveryRecord record = protocol.record().orElseThrow();
            return protocol.onDisk().thenApply(done -> record);
        }));
    }

    private <T> T onLoop(Supplier<T> question) throws ClusterUnavailableException {
        return await(loop.ask(question));
    }

    private <T> T await(CompletableFuture<T> answer) throws ClusterUnavailableException {
        try {
            return waiter.get(answer, PATIENCE.plus(waiter.extraTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterUnavailableException("the request was cancelled: try again");
        } catch (ExecutionException | TimeoutException e) {
            throw new ClusterUnavailableException("this node is restarting, or its disk is slow: try again");
        }
    }
}
