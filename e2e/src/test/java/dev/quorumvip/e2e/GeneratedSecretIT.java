package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three initial peers that were given no secret. */
@Tag("thorough")
class GeneratedSecretIT extends ClusterFixture {

    @Override
    void startAgents() {
        nodes().forEach(node -> cluster.start(node, usual(node)));
    }

    private StartOptions usual(Node node) {
        return cluster.optionsAlone(node).foundedBy(nodes()).withoutSecret();
    }

    @Test
    void aWipedPeerNeedsATokenThatHasNotExpired() throws Exception {
        Instant start = Instant.now();
        Node holder = holder();
        Node wiped = allBut(holder).getFirst();
        awaitTrue("all vote", () -> haveSettled(3));
        String shortLived = token(holder, "1s");
        cluster.kill(wiped);
        cluster.wipe(wiped);

        expectRefusal(wiped, usual(wiped), "it has neither a token nor the cluster secret");
        expectRefusal(wiped, usual(wiped).with("--token", shortLived), "its token has expired");

        Path file = Files.writeString(cluster.directory().resolve("token"), token(holder, "1h") + "\n");
        cluster.start(wiped, usual(wiped).with("--token-file", file.toString()));
        awaitReady(List.of(wiped));
        cluster.kill(wiped);
        Files.delete(file);
        cluster.start(wiped);
        awaitReady(List.of(wiped));

        assertThat(cluster.dataDir(wiped).resolve("secrets"))
                .hasSameTextualContentAs(cluster.dataDir(holder).resolve("secrets"));
        assertUninterrupted(holder, start);
    }

    private void expectRefusal(Node node, StartOptions options, String reason) {
        AgentProcess agent = cluster.start(node, options);
        awaitTrue(
                node + " says that " + reason,
                () -> rest(node)
                        .tryGet("/v1/status")
                        .filter(status ->
                                status.json().path("findings").toString().contains(reason))
                        .isPresent());
        awaitTrue(
                "the log names the command", () -> agent.output().contains("run 'quorumvip members add' on a member"));
        assertThat(cluster.dataDir(node).resolve("secrets")).doesNotExist();
        cluster.kill(node);
    }

    private String token(Node member, String ttl) {
        String printed = cluster.cli(member, "members", "add", "--ttl", ttl).output();
        Matcher token = Pattern.compile("--token (\\S+)").matcher(printed);
        assertThat(token.find()).as(printed).isTrue();
        return token.group(1);
    }
}
