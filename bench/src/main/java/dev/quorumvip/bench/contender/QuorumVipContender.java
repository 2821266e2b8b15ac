package dev.quorumvip.bench.contender;

import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.fault.Services;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Our agents, with one of the timing profiles. */
public enum QuorumVipContender implements Contender {
    FAST(Duration.ofMillis(200)),
    BALANCED(Duration.ofMillis(500)),
    CONSERVATIVE(Duration.ofSeconds(2));

    /** The start of three JVMs on a busy machine, and the way into the quorum. */
    private static final Duration FORMED = Duration.ofSeconds(60);

    /** To look at what comes after the move. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(2);

    private static final int FIRST_FILLER = 61;

    private final Duration lease;

    QuorumVipContender(Duration lease) {
        this.lease = lease;
    }

    public String profile() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String label() {
        return "quorum-vip " + profile();
    }

    @Override
    public boolean ours() {
        return true;
    }

    @Override
    public boolean tracksApplication() {
        return true;
    }

    @Override
    public Duration faultLasts() {
        return lease.multipliedBy(2).plus(AFTERWARDS);
    }

    @Override
    public Standing start(TestNetwork network, Path directory) throws IOException {
        return start(Cluster.on(network, directory));
    }

    /** @param cluster has no agents yet */
    Standing start(Cluster cluster) {
        return new Agents(serving(cluster));
    }

    /**
     * As {@link #start(TestNetwork, Path)}.
     *
     * @param launcher of the installation to start
     * @param javaOptions more options of the agents' JVMs; empty for none
     */
    public Cluster serving(TestNetwork network, Path directory, Path launcher, String javaOptions) throws IOException {
        Cluster cluster = Cluster.on(network, directory);
        cluster.nodes().forEach(node -> cluster.install(node, launcher));
        cluster.javaOptions(javaOptions);
        return serving(cluster);
    }

    private Cluster serving(Cluster cluster) {
        try {
            cluster.found(cluster.nodes(), "--failover-profile", profile());
            if (!cluster.awaitFounded(FORMED)) {
                throw new IllegalStateException("no cluster within " + FORMED + ":\n" + cluster.condition());
            }
            int answer =
                    cluster.rest(cluster.nodes().getFirst()).putVip(VIP + "/24").status();
            if (answer != 202) {
                throw new IllegalStateException("PUT /vip was answered with " + answer);
            }
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private record Agents(Cluster cluster) implements Standing {
        @Override
        public Services services() {
            return cluster;
        }

        @Override
        public boolean whole() {
            return cluster.nodes().stream()
                    .allMatch(node -> cluster.runs(node) && cluster.rest(node).ready());
        }

        @Override
        public Optional<Node> leader() {
            return cluster.leader();
        }

        @Override
        public boolean isLed() {
            return true;
        }

        /** Leadership keeps off holders as long as there is a node that holds nothing. So each is given something. */
        @Override
        public void haveHolderLead(boolean wanted) {
            AgentRest rest = cluster.rest(cluster.nodes().getFirst());
            int host = FIRST_FILLER;
            for (Node node : cluster.nodes()) {
                String filler = "/v1/vips/filler-" + node.name();
                if (wanted) {
                    // It goes back to its node each time that this can have it.
                    rest.request("PUT", filler, """
                            {"address":"10.77.0.%d/24","priorities":{"%s":1000},"preemption":{"mode":"always"}}""".formatted(host++, node.name()));
                } else {
                    rest.request("DELETE", filler, "");
                }
            }
            if (wanted) {
                leader().ifPresent(node ->
                        rest.request("POST", "/v1/vips/default/move", "{\"to\":\"" + node.name() + "\"}"));
            }
        }

        /** With the check that the manual recommends. */
        @Override
        public void trackApplication() {
            HttpReply reply = cluster.rest(cluster.nodes().getFirst())
                    .request("PUT", "/v1/vips/default", """
                    {"address":"%s/24","healthChecks":[{"name":"app","listening":{"port":%d}}]}""".formatted(VIP, Application.PORT));
            if (reply.status() != 202) {
                throw new IllegalStateException("the health check was refused: " + reply.body());
            }
        }

        /** What {@code status} shows as OUTAGE. */
        @Override
        public Optional<Duration> reportedOutage(Node holder, Instant since) {
            return cluster.rest(holder)
                    .tryGet("/v1/vips/default")
                    .map(reply -> reply.json().path("lastTransition"))
                    .filter(move -> move.hasNonNull("times")
                            && Instant.parse(move.path("at").asText()).isAfter(since))
                    .map(move -> Duration.ofMillis(move.at("/times/clientOutageMillis")
                            .asLong(move.path("durationMillis").asLong())));
        }

        @Override
        public List<String> statusCommand(Node node) {
            return List.of(cluster.launcher(node).toString(), "status");
        }

        @Override
        public String condition() {
            return cluster.condition();
        }

        @Override
        public void close() {
            cluster.close();
        }
    }
}
