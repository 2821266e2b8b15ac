package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.Rotation;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.net.datagram.DatagramKeys;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.storage.StorageException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the former cluster secrets once all members have the new one.
 *
 * <ul>
 *   <li>After this agent's secret has changed, or after its start, it asks each member which secret is its own.
 *   <li>After a member has named the same one, it is not asked again. Until then, a finding names it.
 *   <li>After all members have named it, and {@link #QUIET_TICKS} have passed, only this secret is accepted.
 * </ul>
 *
 * <p>Only answers to questions since the last change count. So if a change is taken back halfway, two agents never end with
 * different secrets: each would have heard the other's earlier secret after its own change.
 */
final class SecretRotation {
    private static final Logger LOG = LoggerFactory.getLogger(SecretRotation.class);

    private static final String FINDING = "secret/rotation";

    /** Lets datagrams with the former secret arrive, and a spare learn of a member that has just joined. */
    static final int QUIET_TICKS = 3;

    private record Round(ClusterSecret secret, long id, long nonce, Set<NodeId> confirmed) {}

    private final Keyring keyring;
    private final Outbox outbox;
    private final Supplier<Optional<List<Member>>> others;
    private final FindingBoard findings;
    private final RandomGenerator random;
    private volatile @Nullable Round round;
    private int quiet;

    /** @param others the other members; empty while this node has no current view of its cluster */
    SecretRotation(
            Keyring keyring,
            Outbox outbox,
            Supplier<Optional<List<Member>>> others,
            FindingBoard findings,
            RandomGenerator random) {
        this.keyring = keyring;
        this.outbox = outbox;
        this.others = others;
        this.findings = findings;
        this.random = random;
    }

    /** Call it once a second and after each change, from one thread. It may wait for the disk. */
    void tick() {
        if (!keyring.isRotating()) {
            round = null;
            findings.clear(FINDING);
            return;
        }
        Round now = roundOf(keyring.own().orElseThrow());
        Optional<List<Member>> members = others.get();
        List<Member> lacking = members.orElse(List.of()).stream()
                .filter(member -> !now.confirmed().contains(member.id()))
                .toList();
        outbox.sendToAll(lacking.stream().map(Member::address).toList(), new Rotation.Ask(now.nonce(), now.id()));
        findings.raise(
                FINDING,
                new MachineDiagnostic.FormerSecretAccepted(
                        lacking.stream().map(Member::name).sorted().toList()));
        quiet = members.isPresent() && lacking.isEmpty() ? quiet + 1 : 0;
        if (quiet >= QUIET_TICKS) {
            end(now);
        }
    }

    private Round roundOf(ClusterSecret own) {
        Round now = round;
        if (now == null || !now.secret().equals(own)) {
            now = new Round(own, DatagramKeys.of(own.bytes()).id(), random.nextLong(), ConcurrentHashMap.newKeySet());
            round = now;
            quiet = 0;
        }
        return now;
    }

    private void end(Round now) {
        try {
            if (keyring.endFormer(now.secret())) {
                findings.clear(FINDING);
                LOG.info("all members have the new cluster secret: no other secret is accepted");
            }
        } catch (StorageException e) {
            if (quiet == QUIET_TICKS) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("the former cluster secret is accepted until the data directory can be written");
            }
        }
    }

    /** Any thread may call it. */
    void received(NodeId sender, long boot, ClusterAddress from, Rotation message) {
        DatagramKeys own = keyring.datagrams().own();
        if (message.secretId() == own.id()) {
            // The sender may end the former secret as soon as it has the answer.
            keyring.datagrams().shown(from.ip(), sender, boot, own);
        }
        switch (message) {
            case Rotation.Ask ask -> outbox.send(from, new Rotation.Answer(ask.nonce(), own.id()));
            case Rotation.Answer answer -> {
                Round now = round;
                if (now != null && answer.nonce() == now.nonce() && answer.secretId() == now.id()) {
                    now.confirmed().add(sender);
                }
            }
        }
    }
}
