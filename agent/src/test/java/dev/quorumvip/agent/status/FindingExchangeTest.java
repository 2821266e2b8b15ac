package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Findings;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FindingExchangeTest {
    private static final SessionId SESSION = new SessionId(new NodeId(2), 5);
    private static final Finding HOOK = Finding.of(Severity.WARNING, "HOOK_FAILED", "a hook has failed", "correct it");
    private static final Finding ARP = Finding.of(Severity.WARNING, "SYSCTL", "arp_ignore is 8", "set it to 0");

    private final FindingExchange node = new FindingExchange(new UUID(1, 1));
    private final FindingExchange voter = new FindingExchange(new UUID(1, 1));

    @Test
    void votersFollowEachChange() throws PacketFormatException {
        for (List<Finding> own : List.of(List.of(HOOK, ARP), List.of(ARP), List.<Finding>of())) {
            send(own, 0);
            assertThat(voter.of(SESSION, 0)).isEqualTo(own);
        }
    }

    @Test
    void sendsNothingWithoutFindingsAndRepeatsOthers() throws PacketFormatException {
        assertThat(send(List.of(), 0)).isZero();
        assertThat(send(List.of(HOOK), 1)).isOne();
        assertThat(send(List.of(HOOK), 2)).isZero();
        assertThat(send(List.of(HOOK), 1 + FindingExchange.REPEAT.toNanos())).isOne();
    }

    @Test
    void forgetsOldReportsAndThoseOfAnotherSession() throws PacketFormatException {
        send(List.of(HOOK), 0);
        assertThat(voter.of(new SessionId(SESSION.node(), 6), 0)).isEmpty();
        assertThat(voter.of(SESSION, FindingExchange.FORGOTTEN.toNanos() + 1)).isEmpty();
    }

    @Test
    void anyFindingFitsADatagram() throws PacketFormatException {
        String text = "\ud83d" + "ä".repeat(2_000);
        for (int vips : List.of(Findings.MOST_VIPS, 1_000)) {
            send(
                    List.of(Finding.of(Severity.INFO, "C".repeat(64), text, text)
                            .forVips(Collections.nCopies(vips, "v".repeat(63)))),
                    0);
            assertThat(voter.of(SESSION, 0).getFirst().cause()).endsWith("(cut)");
        }
    }

    private int send(List<Finding> own, long now) throws PacketFormatException {
        List<Findings> due = node.toSend(SESSION, own, now);
        for (Findings said : due) {
            voter.heard(SESSION.node(), (Findings) MessageCodec.decode(MessageCodec.encode(said)), now);
        }
        return due.size();
    }
}
