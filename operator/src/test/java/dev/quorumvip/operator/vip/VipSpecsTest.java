package dev.quorumvip.operator.vip;

import static dev.quorumvip.operator.Samples.BALANCED;
import static dev.quorumvip.operator.Samples.virtualIp;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.members.NodeConditions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VipSpecsTest {
    private static final String EVERYTHING = """
            {addresses: [192.0.2.5/24, '2001:db8::5/64'], interface: 'eth*', nodeSelector: {zone: a},
             preferredNodes: [n2, n1], preemption: {policy: Delayed, delay: 30s},
             healthChecks: [
               {name: web, http: {port: 8443, scheme: HTTPS, path: /h, method: HEAD, headers: {X-A: b}, hostHeader: w,
                 statuses: ['204'], body: ok, tls: {serverName: w, skipVerify: true}}, interval: 2s, timeout: 1s,
                 failureThreshold: 4, successThreshold: 1, startDelay: 5s, weight: -20},
               {name: port, tcp: {port: 5432}, role: true},
               {name: script, exec: {command: [/bin/check, -q]}}],
             antiAffinity: dns, ifNoneHealthy: Stay, announcement: {count: 3, interval: 50ms, refresh: 5s}, conflictPolicy: Report,
             failover: {profile: Balanced}, onQuorumLoss: Keep, paused: true, lockDelay: 3s, gateway: '192.0.2.1,fe80::1', ports: [443/TCP, 53/UDP],
             egress: {from: [10.244.1.7], except: [10.244.0.0/16]}}
            """;

    private static JsonNode json(Object value) throws IOException {
        return new ObjectMapper().readTree(Json.bytes(value));
    }

    @Test
    void tellsAgentsEveryFieldInTheirOwnWords() throws IOException {
        assertThat(json(VipSpecs.of(virtualIp("web", EVERYTHING)))).isEqualTo(new ObjectMapper().readTree("""
                        {"addresses":["192.0.2.5/24","2001:db8::5/64"],"interface":"eth*",
                         "nodeSelector":{"zone":"a"},"priorities":{"n1":101,"n2":102},
                         "preemption":{"mode":"delayed","delay":"30s"},
                         "healthChecks":[
                           {"name":"web","http":{"port":8443,"scheme":"https","host":"127.0.0.1","path":"/h","method":"HEAD",
                             "headers":{"X-A":"b"},"hostHeader":"w","statuses":["204"],"body":"ok",
                             "tls":{"serverName":"w","skipVerify":true}},
                            "interval":"2s","timeout":"1s","failures":4,"successes":1,"startDelay":"5s","weight":-20},
                           {"name":"port","role":true,"tcp":{"port":5432,"host":"127.0.0.1"},"interval":"1s","failures":3,"successes":2,
                            "startDelay":"0s"},
                           {"name":"script","exec":{"command":["/bin/check","-q"]},"interval":"1s","failures":3,"successes":2,
                            "startDelay":"0s"}],
                         "antiAffinity":"dns","ifNoneHealthy":"stay","announcement":{"count":3,"interval":"50ms","refresh":"5s"},
                         "conflictPolicy":"report","failoverProfile":"balanced","onQuorumLoss":"keep","paused":true,
                         "lockDelay":"3s","owner":"kubernetes/uid-of-web","ownerGeneration":1,"ownerKind":"virtualip",
                         "gateway":"192.0.2.1,fe80::1","ports":["443/TCP","53/UDP"],
                         "egress":{"from":["10.244.1.7"],"except":["10.244.0.0/16"]}}
                        """));
    }

    @Test
    void tellsAgentsOfAdvertisingAndConnectionsUnlessTheyAreTheDefault() {
        assertThat(VipSpecs.of(virtualIp("web", "{addresses: [192.0.2.5/32], advertise: Route, connections: Keep}")))
                .extracting("advertise", "connections")
                .containsExactly("route", "keep");
        assertThat(VipSpecs.of(virtualIp("web", "{addresses: [192.0.2.5/32], advertise: Layer2, connections: Reset}")))
                .extracting("advertise", "connections")
                .containsOnlyNulls();
    }

    @Test
    void tellsAgentsOfChecksThatAskTheKernel() throws IOException {
        String spec = """
                {addresses: [192.0.2.5/24], healthChecks: [
                  {name: dns, listening: {port: 53, protocol: UDP}, interval: 100ms, failureThreshold: 1},
                  {name: proxy, process: {name: haproxy}, retryInterval: 50ms}]}""";
        assertThat(json(VipSpecs.of(virtualIp("web", spec))).path("healthChecks"))
                .isEqualTo(new ObjectMapper().readTree("""
                        [{"name":"dns","listening":{"port":53,"protocol":"udp"},"interval":"100ms","failures":1,
                          "successes":2,"startDelay":"0s"},
                         {"name":"proxy","process":{"name":"haproxy"},"interval":"1s","retryInterval":"50ms","failures":3,
                          "successes":2,"startDelay":"0s"}]"""));
    }

    @Test
    void saysWhetherAVipBelongsToAService() {
        ServiceKey service = new ServiceKey("shop", "web");
        VirtualIP made = virtualIp(service.vip(), "{addresses: [192.0.2.5/24]}");
        VirtualIP copied = virtualIp("db-2027010300", "{addresses: [192.0.2.6/24]}");
        assertThat(VipSpecs.of(made).ownerKind()).isEqualTo("virtualip");

        made.getMetadata().setLabels(service.labels());
        copied.getMetadata().setLabels(service.labels());

        assertThat(VipSpecs.of(made).ownerKind()).isEqualTo("service");
        assertThat(VipSpecs.of(copied).ownerKind()).isEqualTo("virtualip");
    }

    @Test
    void resolvesNodeExpressionsAndCustomTimingAndOmitsWhatIsEmpty() {
        VirtualIP vip = virtualIp("web", """
                {addresses: [192.0.2.5/24], nodeSelector: {edge: ''}, nodeExpressions: [{key: zone, operator: Exists}],
                 failover: {leaseDuration: 1s, renewInterval: 100ms}, ports: []}""");
        VipSpec spec = VipSpecs.of(vip);

        assertThat(spec.nodeSelector())
                .isEqualTo(Map.of("edge", "", NodeConditions.label(vip.getSpec().nodeExpressions()), "true"));
        assertThat(spec).extracting("failoverProfile", "ports", "healthChecks").containsOnlyNulls();
    }

    @Test
    void aTemplateSurvivesTheWayThroughASpec() {
        VirtualIPSpec spec = virtualIp("web", EVERYTHING).getSpec();
        VirtualIPTemplate template = VirtualIPTemplate.of(spec);

        assertThat(template.with(spec.addresses(), false, List.of(), true, spec.ports(), spec.egress()))
                .isEqualTo(spec);
        assertThat(VirtualIPTemplate.of(template.with(spec.addresses(), true, List.of(), false, List.of(), null)))
                .isEqualTo(template);
    }

    @Test
    void prefersTheFirstNodeMostAndEveryNamedOneToTheOthers() {
        assertThat(VipSpecs.of(virtualIp("web", "{addresses: [192.0.2.5/24], preferredNodes: [c, a, b]}"))
                        .priorities())
                .containsEntry("c", 103)
                .containsEntry("a", 102)
                .containsEntry("b", 101);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{profile: Balanced}",
                "{leaseDuration: 500ms, renewInterval: 100ms}",
                "{leaseDuration: 0.5s, renewInterval: 0.1s}"
            })
    void findsATimingThatTheAgentsRun(String failover) {
        assertThat(VipSpecs.timingMismatch(
                        virtualIp("web", "{addresses: [192.0.2.5/24], failover: " + failover + "}")
                                .getSpec(),
                        List.of(BALANCED)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{profile: Fast}",
                "{leaseDuration: 1s, renewInterval: 100ms}",
                "{leaseDuration: 500ms, renewInterval: 50ms}"
            })
    void refusesATimingThatTheAgentsDoNotRun(String failover) {
        assertThat(VipSpecs.timingMismatch(
                        virtualIp("web", "{addresses: [192.0.2.5/24], failover: " + failover + "}")
                                .getSpec(),
                        List.of(BALANCED)))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("the agents use the profile 'balanced' (lease 500 ms"));
    }
}
