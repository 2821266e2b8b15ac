package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.protocol.Message;
import java.util.Collection;

/** Sends datagrams to other agents; never waits and never fails. */
@FunctionalInterface
public interface Outbox {
    void send(ClusterAddress to, Message message);

    /** Sends from a new port, so that a stateful firewall cannot take the datagram for an answer. */
    default void sendUnsolicited(ClusterAddress to, Message message) {
        send(to, message);
    }

    default void sendToAll(Collection<ClusterAddress> recipients, Message message) {
        recipients.forEach(to -> send(to, message));
    }
}
