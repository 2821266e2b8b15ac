package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.Denial;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles instructions to found or join a cluster.
 *
 * <ul>
 *   <li>The first instruction is persisted, then executed, and then acknowledged. It is resumed after a restart.
 *   <li>Repeating an instruction changes nothing, and returns the same answer.
 *   <li>A conflicting instruction is refused, as is any new instruction once this node is in a cluster.
 * </ul>
 *
 * <p>A node therefore takes part in at most one founding, and nodes with the same peer list found at most one cluster.
 */
public final class InstructionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(InstructionHandler.class);

    /** Executes instructions. */
    public interface Way {
        void found(List<ClusterAddress> peers);

        void join(List<ClusterAddress> members);
    }

    /** This node's membership status, independent of instructions. */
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
     * @param told the instruction received before a restart
     */
    public InstructionHandler(
            ClusterAddress address, boolean awaits, Optional<Instruction> told, FoundingStore store, Way way) {
        this.address = address;
        this.awaits = awaits;
        this.told = told;
        this.store = store;
        this.way = way;
    }

    /** Resumes the instruction received before a restart. */
    public void resume() {
        told.ifPresentOrElse(
                this::follow,
                () -> LOG.info("this node is not in a cluster: waiting for an instruction to found or join a cluster"));
    }

    /** Completes once the instruction is on disk and is being executed, or with the reason for a refusal. */
    public CompletableFuture<Optional<Denial>> instruct(Instruction now, Standing standing) {
        boolean again = told.filter(now::isPartOf).isPresent() && !(standing instanceof Standing.Removed);
        if (again && writing == 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (again) {
            // Writes are ordered, so writing again reveals when the earlier writes are on disk.
            return written(told.get());
        }
        Optional<Denial> refusal = refusal(now, standing);
        if (refusal.isPresent()) {
            LOG.atWarn()
                    .addKeyValue("told", now)
                    .addKeyValue("reason", refusal.get())
                    .log("an instruction was refused");
            return CompletableFuture.completedFuture(refusal);
        }
        Instruction next = told.flatMap(now::after).orElse(now);
        told = Optional.of(next);
        CompletableFuture<Optional<Denial>> written = written(next);
        return written.whenComplete((none, failure) -> follow(next));
    }

    private CompletableFuture<Optional<Denial>> written(Instruction instruction) {
        CompletableFuture<Optional<Denial>> written = new CompletableFuture<>();
        writing++;
        store.instruction(instruction, () -> {
            writing--;
            written.complete(Optional.empty());
        });
        return written;
    }

    private Optional<Denial> refusal(Instruction now, Standing standing) {
        return switch (standing) {
            case Standing.Member(UUID clusterId) -> Optional.of(new Denial.AlreadyMember(clusterId));
            case Standing.Removed() -> Optional.of(new Denial.WasRemoved(awaits));
            case Standing.InNoCluster() when !awaits -> Optional.of(Denial.Plain.NOT_AWAITING_FOUNDING);
            case Standing.InNoCluster() ->
                now.problemFor(address)
                        .or(() -> told.filter(before -> now.after(before).isEmpty())
                                .map(before -> new Denial.Instructed(
                                        before instanceof Instruction.Found, before.addresses())));
        };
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
