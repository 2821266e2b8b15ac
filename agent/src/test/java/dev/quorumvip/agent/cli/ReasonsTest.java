package dev.quorumvip.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    @Test
    void thePageInTheBrowserSaysTheSame() throws Exception {
        try (InputStream in = ReasonsTest.class.getResourceAsStream("/dev/quorumvip/agent/net/rest/page/words.js")) {
            String words = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Arrays.stream(TransitionReason.values()).map(Enum::name))
                    .allSatisfy(reason -> assertThat(words).contains(reason + ": '" + Reasons.ofMove(reason) + "'"));
            assertThat(List.of("UNCHECKED", "UNHEALTHY", "OTHER_TIMING", "NO_INTERFACE", "CUT_OFF", "BIND_FAILED"))
                    .allSatisfy(
                            reason -> assertThat(words).contains(reason + ": '" + Reasons.ofInability(reason) + "'"));
        }
    }

    @Test
    void saysOfEachMemberWhyAVipIsNowhere() {
        VipSpec spec = DefinitionWriter.write(VipDefinition.of(VipAddress.parse("192.0.2.5/24")));
        VipStatus web = new VipStatus(
                "web",
                1,
                List.of("192.0.2.5/24"),
                spec,
                VipState.UNASSIGNED,
                null,
                false,
                List.of(new InabilityStatus("b", "BIND_FAILED")),
                null,
                List.of(),
                null,
                1);
        List<MemberStatus> members = List.of(
                member("a", false, false), member("b", true, false), member("c", true, true), member("d", false, true));
        assertThat(Reasons.whyNowhere(List.of(web), members))
                .containsExactly("web is on no machine: a, d: does not answer; c: drained;"
                        + " b: it could not be added to the interface, see the log there");
        assertThat(Reasons.whyNowhere(List.of(web), List.of(member("e", true, false)))
                        .getFirst())
                .contains("e: its own interface may be down");
    }

    private static MemberStatus member(String name, boolean live, boolean drained) {
        return new MemberStatus(
                1, name, "192.0.2.1:8800", Role.VOTER, Map.of(), List.of(), drained, SessionState.OPEN, live, false);
    }
}
