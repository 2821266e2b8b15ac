package dev.quorumvip.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberTextTest {
    @Test
    void marksRolesAsOldOnlyIfNoQuorumConfirmsThem() {
        assertThat(MemberText.of(List.of(voter(SessionState.UNKNOWN))))
                .contains("voter (last known)", "No quorum confirms this table");
        assertThat(MemberText.of(List.of(voter(SessionState.OPEN)))).doesNotContain("last known", "No quorum");
    }

    private static MemberStatus voter(SessionState session) {
        return new MemberStatus(
                1, "a", "192.0.2.1:8800", Role.VOTER, Map.of(), List.of(), false, session, null, true, null, null);
    }
}
