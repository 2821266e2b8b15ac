package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Definitions as people write them, through the command line to real agents. */
class TypedValuesIT extends SharedClusterFixture {
    @Test
    void appliesDocumentsFromStandardInput() {
        String documents = """
                vips:
                  near: {address: 10.77.0.51, priorities: {n1: 010}, ports: [443], lockDelay: 1m30s}
                  far: {addresses: [10.80.0.1, 10.80.1.1/255.255.255.0, "[fd00:77::51]/64"]}
                ---
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIP
                metadata: {name: manifest}
                spec: {addresses: [10.77.0.52/24], preferredNodes: [n2], preemption: {policy: Always}}
                ---
                """;
        assertThat(apply(documents)).contains("near created");
        awaitTrue("n2 has the manifest's address", () -> hasAddress(node(2), "10.77.0.52"));
        JsonNode near = spec("near");
        assertThat(List.of("/addresses/0", "/priorities/n1", "/ports/0", "/lockDelay"))
                .map(field -> near.at(field).asText())
                .containsExactly("10.77.0.51/24", "10", "443/TCP", "90s");
        assertThat(spec("far").path("addresses"))
                .map(JsonNode::asText)
                .containsExactly("10.80.0.1/32", "10.80.1.1/24", "fd00:77::51/64");
        assertThat(apply(documents)).contains("near unchanged", "far unchanged", "manifest unchanged");
    }

    @Test
    void movesSixtyFourIpv6AddressesAmongTheNamedNodes() {
        List<String> addresses = IntStream.rangeClosed(1, 64)
                .mapToObj(i -> "fd00:77::%1$x:%1$x:%1$x:%1$x".formatted(i))
                .toList();
        String list = String.join(
                ", ", addresses.stream().map(address -> '"' + address + '"').toList());
        for (int number : List.of(3, 2)) {
            apply("vips: {many: {addresses: [%s], nodes: [n%d]}}".formatted(list, number));
            awaitTrue("n" + number + " has them all", () -> {
                String bound = node(number).namespace().ip("-6", "-oneline", "address");
                return addresses.stream().allMatch(address -> bound.contains(address + "/"));
            });
        }
        assertThat(node(3).namespace().ip("-6", "-oneline", "address")).doesNotContain(addresses);
    }

    private String apply(String text) {
        Programs.Outcome outcome = node(1).namespace()
                .attempt(
                        List.of(
                                "sh",
                                "-c",
                                "printf %s \"$1\" | \"$0\" apply -f -",
                                Launcher.path().toString(),
                                text),
                        PATIENCE);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        return outcome.output();
    }

    private JsonNode spec(String vip) {
        awaitTrue("n1 knows " + vip, () -> rest(node(1)).get("/v1/vips/" + vip).status() == 200);
        return awaitReply(node(1), "GET", "/v1/vips/" + vip, "").json().path("spec");
    }
}
