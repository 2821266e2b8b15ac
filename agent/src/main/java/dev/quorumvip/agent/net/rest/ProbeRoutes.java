package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Liveness;
import dev.quorumvip.api.Readiness;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/** The routes for monitoring: {@code /livez}, {@code /readyz}, {@code /metrics} and {@code /holder/NAME}. */
record ProbeRoutes(Probes probes, PrometheusMeterRegistry metrics) {
    static final String HOLDER = "/holder/";

    /** The Prometheus text format, which {@link PrometheusMeterRegistry#scrape()} writes. */
    private static final String METRICS_MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    void addTo(Router router) {
        router.add("GET", "/livez", this::live)
                .add("GET", "/readyz", this::ready)
                .add("GET", "/metrics", this::metrics);
    }

    /** Adds the probe by which a load balancer finds the holder of a VIP. */
    void addHolderProbeTo(Router router, Function<String, HolderProbe> holds) {
        router.add("GET", HOLDER + "{name}", request -> {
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

    private Response metrics(Request request) {
        return new Response(200, METRICS_MEDIA_TYPE, Map.of(), metrics.scrape().getBytes(StandardCharsets.UTF_8));
    }
}
