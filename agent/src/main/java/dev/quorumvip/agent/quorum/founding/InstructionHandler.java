package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.api.ProblemReason;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the instructions by which this node gets into a cluster.
 *
 * <ul>
 *   <li>The first one is written to disk, then followed, and then answered. It is continued after a restart.
 *   <li>The same one again changes nothing and gets the same answer.
 *   <li>One that contradicts it is refused, and so are all once this node is in a cluster.
 * </ul>
 *
 * <p>So a node takes part in one founding at most, and all nodes with the same list found one cluster at most.
 */
public final class InstructionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(InstructionHandler.class);

    /** Follows instructions. */
    public interface Way {
        void found(List<ClusterAddress> peers);

        void join(List<ClusterAddress> members);
    }

    /** Why an instruction was refused. */
    public record Refusal(ProblemReason reason, String message) {}

    /** This node's relation to a cluster, apart from instructions. */
    public sealed interface Standing {
        record InNoCluster() implements Standing {}

        record Member(UUID clusterId) implements Standing {}

        record Removed() implements Standing {}
    }

    private final ClusterAddress address;
    private final boolean awaits;
    private final FoundingStore store;
    private final Way way;
    private Optional<Instruction> told;
    private int writing;

    /**
     * @param awaits whether this node accepts instructions
     * @param told the instruction that it got before a restart
     */
    public InstructionHandler(
            ClusterAddress address, boolean awaits, Optional<Instruction> told, FoundingStore store, Way way) {
        this.address = address;
        this.awaits = awaits;
        this.told = told;
        this.store = store;
        this.way = way;
    }

    /** Continues with the instruction from before a restart. */
    public void resume() {
        told.ifPresentOrElse(
                this::follow,
                () -> LOG.info("this node is not in a cluster: waiting for an instruction to found or join a cluster"));
    }

    /** Completes once the instruction is on disk and is being followed, or with the reason for a refusal. */
    public CompletableFuture<Optional<Refusal>> instruct(Instruction now, Standing standing) {
        boolean again = told.filter(now::isPartOf).isPresent() && !(standing instanceof Standing.Removed);
        if (again && writing == 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (again) {
            // Writes it again to learn when the earlier writes are on disk, because they keep their order.
            return written(told.get());
        }
        Optional<Refusal> refusal = refusal(now, standing);
        if (refusal.isPresent()) {
            LOG.atWarn()
                    .addKeyValue("told", now)
                    .addKeyValue("reason", refusal.get().message())
                    .log("an instruction was refused");
            return CompletableFuture.completedFuture(refusal);
        }
        Instruction next = told.flatMap(now::after).orElse(now);
        told = Optional.of(next);
        CompletableFuture<Optional<Refusal>> written = written(next);
        return written.whenComplete((none, failure) -> follow(next));
    }

    private CompletableFuture<Optional<Refusal>> written(Instruction instruction) {
        CompletableFuture<Optional<Refusal>> written = new CompletableFuture<>();
        writing++;
        store.instruction(instruction, () -> {
            writing--;
            written.complete(Optional.empty());
        });
        return written;
    }

    private Optional<Refusal> refusal(Instruction now, Standing standing) {
        return switch (standing) {
            case Standing.Member(UUID clusterId) ->
                Optional.of(
                        new Refusal(ProblemReason.ALREADY_MEMBER, "this node already belongs to cluster " + clusterId));
            case Standing.Removed() ->
                Optional.of(new Refusal(
                        ProblemReason.CONFLICT,
                        "this node was removed from its cluster. "
                                + (awaits
                                        ? "Restart the agent. It will then accept instructions as a new node"
                                        : "To join as a new member, empty the node's data directory")));
            case Standing.InNoCluster() -> outside(now);
        };
    }

    private Optional<Refusal> outside(Instruction now) {
        if (!awaits) {
            return Optional.of(new Refusal(
                    ProblemReason.CONFLICT,
                    "this node accepts no instructions, because it was not started with --await-founding"));
        }
        Optional<String> problem = now.problemFor(address);
        if (problem.isPresent()) {
            return Optional.of(new Refusal(ProblemReason.INVALID_VALUE, problem.get()));
        }
        return told.filter(before -> now.after(before).isEmpty())
                .map(before -> new Refusal(
                        ProblemReason.CONFLICT,
                        "this node was already instructed to " + verb(before) + " "
                                + CommaList.of(before.addresses())
                                + ". To cancel that instruction, empty the node's data directory"));
    }

    private void follow(Instruction instruction) {
        LOG.atInfo().addKeyValue("addresses", instruction.addresses()).log("instructed to {}", verb(instruction));
        switch (instruction) {
            case Instruction.Found(List<ClusterAddress> peers) -> way.found(peers);
            case Instruction.Join(List<ClusterAddress> members) -> way.join(members);
        }
    }

    private static String verb(Instruction instruction) {
        return switch (instruction) {
            case Instruction.Found found -> "found a cluster with";
            case Instruction.Join join -> "join the cluster of";
        };
    }
}
