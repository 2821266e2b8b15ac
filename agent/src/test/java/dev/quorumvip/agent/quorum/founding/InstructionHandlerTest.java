package dev.quorumvip.agent.quorum.founding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.quorum.founding.Instruction.Found;
import dev.quorumvip.agent.quorum.founding.Instruction.Join;
import dev.quorumvip.agent.quorum.founding.InstructionHandler.Standing;
import dev.quorumvip.agent.status.catalogue.DenialText;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import dev.quorumvip.api.ProblemReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node receives instructions to found or join a cluster. */
class InstructionHandlerTest {
    private static final ClusterAddress A = ClusterAddress.parse("192.0.2.1:8800");
    private static final ClusterAddress B = ClusterAddress.parse("192.0.2.2:8800");
    private static final ClusterAddress C = ClusterAddress.parse("192.0.2.3:8800");
    private static final Found FOUND = new Found(List.of(A, B, C));
    private static final Join JOIN = new Join(List.of(B));
    private static final Standing OUTSIDE = new Standing.InNoCluster();
    private static final Standing MEMBER = new Standing.Member(new UUID(1, 2));

    private final ScriptedJournal disk = new ScriptedJournal();
    private final List<String> done = new ArrayList<>();

    private InstructionHandler handler(boolean awaits, Optional<Instruction> told) {
        return new InstructionHandler(A, awaits, told, disk, new InstructionHandler.Way() {
            @Override
            public void found(List<ClusterAddress> peers) {
                done.add("found " + peers.size());
            }

            @Override
            public void join(List<ClusterAddress> members) {
                done.add("join " + members.size());
            }
        });
    }

    private InstructionHandler handler() {
        return handler(true, Optional.empty());
    }

    private static ProblemReason refusal(CompletableFuture<Optional<Denial>> answer) {
        return DenialText.of(answer.join().orElseThrow()).reason();
    }

    @Test
    void anInstructionIsFollowedAndAnsweredOnceItIsOnDisk() {
        CompletableFuture<Optional<Denial>> answer = handler().instruct(FOUND, OUTSIDE);
        assertThat(disk.instructions()).containsExactly(FOUND);
        assertThat(answer).isNotDone();
        assertThat(done).isEmpty();
        disk.confirm();
        assertThat(answer).isCompletedWithValue(Optional.empty());
        assertThat(done).containsExactly("found 3");
    }

    @Test
    void theSameInstructionIsFollowedOnlyOnce() {
        InstructionHandler handler = handler();
        CompletableFuture<Optional<Denial>> first = handler.instruct(FOUND, OUTSIDE);
        CompletableFuture<Optional<Denial>> second = handler.instruct(new Found(List.of(C, B, A)), OUTSIDE);
        assertThat(second).as("not before the first is on disk").isNotDone();
        disk.confirm();
        assertThat(first).isCompletedWithValue(Optional.empty());
        assertThat(second).isCompletedWithValue(Optional.empty());
        assertThat(handler.instruct(FOUND, OUTSIDE)).isCompletedWithValue(Optional.empty());
        assertThat(handler.instruct(FOUND, MEMBER)).as("also later").isCompletedWithValue(Optional.empty());
        assertThat(done).containsExactly("found 3");
    }

    @Test
    void refusesAnotherInstructionBeforeTheFirstIsOnDisk() {
        InstructionHandler handler = handler();
        var unused = handler.instruct(FOUND, OUTSIDE);
        assertThat(handler.instruct(new Found(List.of(A, B)), OUTSIDE).join())
                .contains(new Denial.Instructed(true, FOUND.addresses()));
        assertThat(refusal(handler.instruct(JOIN, OUTSIDE))).isEqualTo(ProblemReason.CONFLICT);
        disk.confirm();
        assertThat(disk.instructions()).containsExactly(FOUND);
        assertThat(done).containsExactly("found 3");
    }

    @Test
    void addsMoreContacts() {
        disk.writeAtOnce();
        InstructionHandler handler = handler();
        handler.instruct(JOIN, OUTSIDE).join();
        assertThat(handler.instruct(new Join(List.of(C)), OUTSIDE)).isCompletedWithValue(Optional.empty());
        assertThat(disk.instructions()).containsExactly(JOIN, new Join(List.of(C, B)));
        assertThat(done).containsExactly("join 1", "join 2");
        assertThat(refusal(handler.instruct(FOUND, OUTSIDE))).isEqualTo(ProblemReason.CONFLICT);
    }

    @Test
    void refusesNewInstructionsForAMember() {
        disk.writeAtOnce();
        InstructionHandler handler = handler();
        handler.instruct(JOIN, OUTSIDE).join();
        assertThat(handler.instruct(FOUND, MEMBER).join()).contains(new Denial.AlreadyMember(new UUID(1, 2)));
        assertThat(refusal(handler.instruct(new Join(List.of(C)), MEMBER))).isEqualTo(ProblemReason.ALREADY_MEMBER);
        assertThat(disk.instructions()).containsExactly(JOIN);
    }

    @Test
    void refusesInstructionsIfTheConfigurationHasThem() {
        InstructionHandler handler = handler(false, Optional.empty());
        assertThat(refusal(handler.instruct(FOUND, OUTSIDE))).isEqualTo(ProblemReason.CONFLICT);
        assertThat(refusal(handler.instruct(JOIN, MEMBER))).isEqualTo(ProblemReason.ALREADY_MEMBER);
        assertThat(disk.instructions()).isEmpty();
    }

    @Test
    void refusesEvenTheSameInstructionAfterTheRemoval() {
        InstructionHandler handler = handler(true, Optional.of(FOUND));
        assertThat(refusal(handler.instruct(FOUND, new Standing.Removed()))).isEqualTo(ProblemReason.CONFLICT);
    }

    @Test
    void refusesAnInstructionThatIsWrongForTheNode() {
        assertThat(refusal(handler().instruct(new Found(List.of(B, C)), OUTSIDE)))
                .isEqualTo(ProblemReason.INVALID_VALUE);
        assertThat(refusal(handler().instruct(new Join(List.of(A)), OUTSIDE))).isEqualTo(ProblemReason.INVALID_VALUE);
        assertThat(disk.instructions()).isEmpty();
    }

    @Test
    void continuesWithItsInstructionAfterARestart() {
        handler(true, Optional.of(FOUND)).resume();
        handler(true, Optional.of(JOIN)).resume();
        handler().resume();
        assertThat(done).containsExactly("found 3", "join 1");
        assertThat(refusal(handler(true, Optional.of(FOUND)).instruct(JOIN, OUTSIDE)))
                .isEqualTo(ProblemReason.CONFLICT);
    }
}
