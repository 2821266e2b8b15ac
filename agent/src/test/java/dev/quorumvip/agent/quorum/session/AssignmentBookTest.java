package dev.quorumvip.agent.quorum.session;

import static dev.quorumvip.agent.testkit.Sample.assigned;
import static dev.quorumvip.agent.testkit.Sample.revoked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssignmentBookTest {
    private static final AssignedVip WEB = assigned("web", 1);
    private static final AssignedVip DB = assigned("db", 2);

    private final AssignmentBook book = new AssignmentBook();

    @Test
    void reportsNewAssignmentsOnce() {
        assertThat(book.learn(List.of(WEB))).isTrue();
        assertThat(book.learn(List.of(WEB))).isFalse();
        assertThat(book.learn(List.of(WEB, DB))).isTrue();
        assertThat(book.wanted()).containsExactly(WEB, DB);
    }

    @Test
    void keepsAssignmentsThatALaggingVoterDoesNotKnow() {
        book.learn(List.of(WEB, DB));
        assertThat(book.learn(List.of())).isFalse();
        assertThat(book.learn(List.of(DB))).isFalse();
        assertThat(book.wanted()).containsExactly(WEB, DB);
    }

    @Test
    void keepsARevokedVipUntilItIsReleased() {
        book.learn(List.of(WEB, DB));
        assertThat(book.learn(List.of(revoked(WEB)))).isTrue();
        assertThat(book.wanted()).containsExactly(DB);
        assertThat(book.revoked()).containsExactly(revoked(WEB));
        assertThat(book.all()).containsExactly(revoked(WEB), DB);
    }

    @Test
    void keepsARevocationThatALaggingVoterDoesNotKnow() {
        book.learn(List.of(revoked(WEB)));
        assertThat(book.learn(List.of(WEB))).isFalse();
        assertThat(book.wanted()).isEmpty();
    }

    @Test
    void ignoresAReleasedGrant() {
        book.learn(List.of(WEB));
        assertThat(book.release(WEB.grant())).isTrue();
        assertThat(book.learn(List.of(WEB))).isFalse();
        assertThat(book.learn(List.of(revoked(WEB)))).isFalse();
        assertThat(book.all()).isEmpty();
        assertThat(book.release(WEB.grant())).as("given back once").isFalse();
    }

    @Test
    void remembersTheReleaseOfAnUnknownGrant() {
        book.release(WEB.grant());
        assertThat(book.learn(List.of(WEB))).isFalse();
        assertThat(book.wanted()).isEmpty();
    }

    @Test
    void acceptsTheSameVipWithANewGrant() {
        book.learn(List.of(WEB));
        book.release(WEB.grant());
        assertThat(book.learn(List.of(assigned("web", 5)))).isTrue();
        assertThat(book.wanted()).containsExactly(assigned("web", 5));
    }

    @Test
    void isEmptyInANewSession() {
        book.learn(List.of(WEB, DB));
        book.clear();
        assertThat(book.all()).isEmpty();
    }
}
