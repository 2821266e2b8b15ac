package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tests the advice of findings that need a real kernel. {@code CatalogueTest} looks for calls of these methods. */
record Advice(Cluster cluster) {
    private static final Duration COMMAND = Duration.ofMinutes(1);

    void awaitFinding(Node node, FindingCode code) {
        cluster.awaitTrue(
                node + " shows " + code, () -> advice(node, code).findAny().isPresent());
    }

    /** Runs the recommended command that begins with {@code start} on the node, and waits until the finding has gone. */
    void followAdvice(Node node, FindingCode code, String start) {
        String command = cluster.awaitPresent(node + " recommends " + start, () -> command(node, code, start));
        assertThat(node.namespace()
                        .attempt(List.of(command.split(" ", -1)), COMMAND)
                        .succeeded())
                .as(command)
                .isTrue();
        cluster.awaitTrue(code + " has gone", () -> command(node, code, start).isEmpty());
    }

    private Optional<String> command(Node node, FindingCode code, String start) {
        Pattern quoted = Pattern.compile("'(" + Pattern.quote(start) + "[^']*)'");
        return advice(node, code)
                .flatMap(text -> quoted.matcher(text).results())
                .map(found -> found.group(1))
                .findFirst();
    }

    private Stream<String> advice(Node node, FindingCode code) {
        return cluster.rest(node)
                .status()
                .path("findings")
                .valueStream()
                .filter(finding -> finding.path("code").asText().equals(code.name()))
                .map(finding -> finding.path("nextStep").asText());
    }
}
