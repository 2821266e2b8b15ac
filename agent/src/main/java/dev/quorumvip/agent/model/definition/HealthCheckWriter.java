package dev.quorumvip.agent.model.definition;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ProcessCheck;
import dev.quorumvip.agent.model.check.StatusRange;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.check.TlsSettings;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import java.util.Collection;

/**
 * Writes health checks as {@link HealthCheckReader} reads them. Defaults are written out: a definition that is stored
 * keeps its meaning when a later version has other defaults.
 */
final class HealthCheckWriter {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private HealthCheckWriter() {}

    /** The checks of one VIP, in order. */
    static ArrayNode write(Collection<HealthCheck> checks) {
        ArrayNode list = NODES.arrayNode();
        checks.forEach(check -> list.add(write(check)));
        return list;
    }

    /** One check. */
    static ObjectNode write(HealthCheck check) {
        ObjectNode node = NODES.objectNode();
        node.put("name", check.name());
        switch (check) {
            case HttpCheck http -> node.set("http", http(http));
            case TcpCheck tcp -> node.putObject("tcp").put("host", tcp.host()).put("port", tcp.port());
            case ExecCheck exec -> exec.command().forEach(node.putObject("exec").putArray("command")::add);
            case ListeningCheck listening -> node.set("listening", listening(listening));
            case ProcessCheck process -> node.putObject("process").put("name", process.process());
        }
        CheckTiming timing = check.timing();
        node.put("interval", DurationText.of(timing.interval()))
                .put("timeout", DurationText.of(timing.timeout()))
                .put("failures", timing.failureThreshold())
                .put("successes", timing.successThreshold())
                .put("startDelay", DurationText.of(timing.startDelay()));
        if (timing.weight() != 0) {
            // Omitted if unused, as in stored logs.
            node.put("weight", timing.weight());
        }
        if (timing.role()) {
            node.put("role", true);
        }
        if (!timing.nodes().isEmpty()) {
            timing.nodes().forEach(node.putArray("nodes")::add);
        }
        timing.retryInterval().ifPresent(retry -> node.put("retryInterval", DurationText.of(retry)));
        return node;
    }

    private static ObjectNode listening(ListeningCheck check) {
        ObjectNode node = NODES.objectNode();
        node.put("port", check.port()).put("protocol", DefinitionWriter.word(check.protocol()));
        check.address().ifPresent(address -> node.put("address", IpText.of(address)));
        return node;
    }

    private static ObjectNode http(HttpCheck check) {
        ObjectNode node = NODES.objectNode();
        node.put("scheme", DefinitionWriter.word(check.scheme()))
                .put("host", check.host())
                .put("port", check.port())
                .put("path", check.path())
                .put("method", check.method().name());
        if (!check.headers().isEmpty()) {
            check.headers().forEach(node.putObject("headers")::put);
        }
        check.hostHeader().ifPresent(value -> node.put("hostHeader", value));
        ArrayNode statuses = node.putArray("statuses");
        for (StatusRange range : check.statuses()) {
            if (range.from() == range.to()) {
                statuses.add(range.from());
            } else {
                statuses.add(range.toString());
            }
        }
        check.body().ifPresent(value -> node.put("body", value));
        if (!check.tls().equals(TlsSettings.SYSTEM)) {
            node.set("tls", tls(check.tls()));
        }
        return node;
    }

    private static ObjectNode tls(TlsSettings tls) {
        ObjectNode node = NODES.objectNode();
        if (!tls.verify()) {
            node.put("skipVerify", true);
        }
        tls.ca().ifPresent(value -> node.put("ca", value));
        tls.serverName().ifPresent(value -> node.put("serverName", value));
        return node;
    }
}
