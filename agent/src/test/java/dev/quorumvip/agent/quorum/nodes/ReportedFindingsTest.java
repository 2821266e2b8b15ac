package dev.quorumvip.agent.quorum.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Findings;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReportedFindingsTest {
    private static final SessionId SESSION = new SessionId(new NodeId(2), 5);
    private static final Finding HOOK = Finding.of(Severity.WARNING, "HOOK_FAILED", "a hook has failed", "correct it");
    private static final Finding ARP = Finding.of(Severity.WARNING, "SYSCTL", "arp_ignore is 8", "set it to 0");

    private final NodeTable voter = new NodeTable(Duration.ofSeconds(1));

    @Test
    void votersFollowEachChange() throws PacketFormatException {
        for (List<Finding> own : List.of(List.of(HOOK, ARP), List.of(ARP), List.<Finding>of())) {
            send(own);
            assertThat(voter.findings(SESSION.node(), 0)).isEqualTo(own);
        }
    }

    @Test
    void anyFindingFitsADatagram() throws PacketFormatException {
        String text = "\ud83d" + "ä".repeat(2_000);
        for (int vips : List.of(Findings.MOST_VIPS, 1_000)) {
            send(List.of(Finding.of(Severity.INFO, "C".repeat(64), text, text)
                    .forVips(Collections.nCopies(vips, "v".repeat(63)))));
            assertThat(voter.findings(SESSION.node(), 0).getFirst().cause()).endsWith("(cut)");
        }
    }

    private void send(List<Finding> own) throws PacketFormatException {
        for (Findings page : MessagePages.findings(new UUID(1, 1), SESSION, own)) {
            voter.heard((Findings) MessageCodec.decode(MessageCodec.encode(page)), 0);
        }
    }
}
