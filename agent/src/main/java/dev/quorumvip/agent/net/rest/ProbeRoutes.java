package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.net.rest.Operation.Parameter;
import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Liveness;
import dev.quorumvip.api.Readiness;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/** The routes for monitoring: {@code /livez}, {@code /readyz}, {@code /metrics} and {@code /holder/NAME}. */
record ProbeRoutes(Probes probes, PrometheusMeterRegistry metrics, SharedReads scrapes) {
    static final String HOLDER = "/holder/";

    /** The Prometheus text format, which {@link PrometheusMeterRegistry#scrape()} writes. */
    private static final String METRICS_MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** Scrapes wait only for each other, so that they work while the agent is busy. */
    ProbeRoutes(Probes probes, PrometheusMeterRegistry metrics) {
        this(probes, metrics, new SharedReads());
    }

    void addTo(Router router) {
        router.add(
                new Operation("GET", "/livez", "live", "Is the agent alive?")
                        .replies(200, Liveness.class, "Yes")
                        .replies(503, Liveness.class, "The agent is not alive or did not answer in time"),
                this::live);
        router.add(
                new Operation("GET", "/readyz", "ready", "Can this node take over a virtual IP?")
                        .replies(200, Readiness.class, "Yes")
                        .replies(
                                503,
                                Readiness.class,
                                "The node is not ready, or the agent did not answer in time. The body gives the reasons"),
                this::ready);
        router.add(
                new Operation("GET", "/metrics", "metrics", "Metrics for Prometheus")
                        .repliesText("text/plain", "The text exposition format"),
                this::metrics);
    }

    /** Adds the probe by which a load balancer finds the holder of a VIP. */
    void addHolderProbeTo(Router router, Function<String, HolderProbe> holds) {
        Operation operation = new Operation(
                        "GET",
                        HOLDER + "{name}",
                        "holds",
                        "Does this node hold the virtual IP? This probe is intended for load balancers and needs no "
                                + "client certificate.")
                .with(new Parameter("path", "name", "The name of the virtual IP."))
                .replies(200, HolderProbe.class, "Yes")
                .replies(
                        503,
                        HolderProbe.class,
                        "The node does not hold the virtual IP, the virtual IP does not exist, or the agent did not answer in time");
        router.add(operation, request -> {
            HolderProbe probe = holds.apply(request.parameter("name"));
            return answer(probe.holder(), probe);
        });
    }

    private Response live(Request request) {
        boolean live = probes.live();
        return answer(live, new Liveness(live));
    }

    private Response ready(Request request) {
        Readiness readiness = probes.ready();
        return answer(readiness.ready(), readiness);
    }

    private static Response answer(boolean yes, Record body) {
        return new Response(yes ? 200 : 503, "application/json", Map.of(), Json.bytes(body));
    }

    private Response metrics(Request request) throws ControlPlaneException {
        return scrapes.answer(
                "metrics",
                () -> new Response(
                        200, METRICS_MEDIA_TYPE, Map.of(), metrics.scrape().getBytes(StandardCharsets.UTF_8)));
    }
}
