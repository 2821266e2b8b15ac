package dev.quorumvip.agent.node;

import dev.quorumvip.agent.datagram.DatagramCounters;
import dev.quorumvip.agent.datagram.DropReason;
import dev.quorumvip.agent.metrics.AgentMetrics;
import dev.quorumvip.agent.protocol.MessageType;
import java.util.Locale;

/** Counts datagrams in the agent's metrics. */
record MetricCounters(AgentMetrics metrics) implements DatagramCounters {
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
