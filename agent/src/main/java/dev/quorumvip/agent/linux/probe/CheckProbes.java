package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ProcessCheck;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.placement.health.Probe;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;

/**
 * Creates probes that make real connections and run real programs. Run them on virtual threads, because an interrupt
 * then also ends a wait for the network. The classes for a type of check are loaded when the first one of that type
 * runs.
 */
public final class CheckProbes implements AutoCloseable {
    private final MonotonicClock clock;
    private final InetAddress node;
    private final ApiServerToken token;
    private final NameLookup names;
    private final TlsContexts contexts = new TlsContexts();

    /**
     * @param node this node's own address, to which checks of the host {@code node.quorumvip} connect
     * @param clock measures timeouts
     */
    public CheckProbes(InetAddress node, MonotonicClock clock) {
        this(node, clock, ApiServerToken.NONE);
    }

    /** @param token for checks of this machine's Kubernetes API server */
    public CheckProbes(InetAddress node, MonotonicClock clock, ApiServerToken token) {
        this.node = node;
        this.token = token;
        this.names = new NameLookup(node, clock);
        this.clock = clock;
    }

    public Probe probe(HealthCheck check) {
        return switch (check) {
            case HttpCheck http -> network(http, new HttpAttempt(http, names, contexts, node, token));
            case TcpCheck tcp -> network(tcp, deadline -> connect(tcp, deadline));
            case ExecCheck exec -> new ExecProbe(exec, clock);
            case ListeningCheck listening -> network(listening, new ListeningAttempt(listening));
            case ProcessCheck process -> network(process, new ProcessAttempt(process, Path.of("/proc"), clock));
        };
    }

    private Probe network(HealthCheck check, NetworkProbe.Attempt attempt) {
        return new NetworkProbe(attempt, clock, check.timing().timeout());
    }

    private String connect(TcpCheck check, Deadline deadline) throws IOException, InterruptedException {
        DeadlineSocket.open(names.find(check.host(), deadline), check.port(), deadline)
                .close();
        return "connected";
    }

    /** Ends the threads that look up names. Close the monitor that uses these probes first. */
    @Override
    public void close() {
        names.close();
    }
}
