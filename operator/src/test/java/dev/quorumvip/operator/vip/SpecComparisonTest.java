package dev.quorumvip.operator.vip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.operator.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecComparisonTest {
    private static final String SPEC = """
            {addresses: [192.0.2.5/24, 2001:DB8:0:0::5/64], nodeSelector: {zone: a}, preferredNodes: [n2],
             preemption: {policy: Delayed, delay: 60s},
             healthChecks: [{name: web, http: {port: 80, statuses: ["204", "300-302"]}, interval: 1000ms}]}
            """;

    /** The same definition in the form in which an agent returns it. */
    private static final String TOLD = """
            {"addresses":["192.0.2.5/24","2001:db8::5/64"],"nodeSelector":{"zone":"a"},"priorities":{"n2":101},
             "preemption":{"mode":"delayed","delay":"1m"},
             "healthChecks":[{"name":"web","http":{"scheme":"http","host":"127.0.0.1","port":80,"path":"/","method":"GET",
               "statuses":[204,"300-302"]},"interval":"1s","timeout":"500ms","failures":3,"successes":2,"startDelay":"0s"}],
             "ifNoneHealthy":"release","announcement":{"count":5,"interval":"100ms","refresh":"10s"},
             "conflictPolicy":"refuse","onQuorumLoss":"release","paused":false,"lockDelay":"1s",
             "owner":"kubernetes/uid-of-web","ownerGeneration":1}
            """;

    private static boolean isTheSameAs(String told) throws IOException {
        return SpecComparison.isSame(
                VipSpecs.of(Samples.virtualIp("web", SPEC)),
                Json.read(told.getBytes(StandardCharsets.UTF_8), VipSpec.class));
    }

    @Test
    void acceptsTheAgentsForm() throws IOException {
        assertThat(isTheSameAs(TOLD)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "192.0.2.5/24 192.0.2.6/24",
                "192.0.2.5/24 192.0.2.5/25",
                "\"delay\":\"1m\" \"delay\":\"1s\"",
                "\"paused\":false \"paused\":true",
                "\"n2\":101 \"n3\":101",
                "\"port\":80 \"port\":81",
                "\"conflictPolicy\":\"refuse\" \"conflictPolicy\":\"report\",\"failoverProfile\":\"fast\""
            })
    void noticesDifferences(String change) throws IOException {
        String[] both = change.split(" ", 2);
        assertThat(TOLD).contains(both[0]);
        assertThat(isTheSameAs(TOLD.replace(both[0], both[1]))).isFalse();
    }
}
