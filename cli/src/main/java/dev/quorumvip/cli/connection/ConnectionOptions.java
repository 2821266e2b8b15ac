package dev.quorumvip.cli.connection;

import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which agent to ask, and how long to wait for it. */
public final class ConnectionOptions {
    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:QUORUMVIP_HTTP:-127.0.0.1:9900}",
            description = "The agent's HTTP address. Environment variable: QUORUMVIP_HTTP. Default: ${DEFAULT-VALUE}")
    private Endpoint endpoint = Endpoint.http("127.0.0.1:9900");

    @Mixin
    private CallOptions call = new CallOptions();

    /** A client of the chosen agent. */
    public AgentClient client() {
        return call.client(endpoint);
    }
}
