package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.protocol.MessageType;
import dev.quorumvip.agent.net.datagram.UdpDatagramPort.DatagramCounters;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import java.util.Locale;

/** Counts datagrams in the agent's metrics. */
public record DatagramMetrics(AgentMetrics metrics) implements DatagramCounters {
    @Override
    public void sent(MessageType type) {
        metrics.datagramSent(type.label());
    }

    @Override
    public void sendFailed(MessageType type) {
        metrics.datagramDropped("send_failed");
    }

    @Override
    public void received(MessageType type) {
        metrics.datagramReceived(type.label());
    }

    @Override
    public void dropped(DropReason reason) {
        metrics.datagramDropped(reason.name().toLowerCase(Locale.ROOT));
    }
}
