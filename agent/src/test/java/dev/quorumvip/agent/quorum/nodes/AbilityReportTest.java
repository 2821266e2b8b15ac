package dev.quorumvip.agent.quorum.nodes;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.MessagePages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AbilityReportTest {
    private final NodeTable peers = new NodeTable(Duration.ofSeconds(1));

    @Test
    void knowsNothingOfWhoHasNotSpoken() {
        assertThat(covers(number(1))).isFalse();
        assertThat(reason(number(1))).isEmpty();
    }

    @Test
    void whatIsNotNamedCanBeServedUpToTheNewestThatTheSenderKnew() {
        assertThat(peers.heard(statement(1, 1, 3, 2), 0)).isTrue();
        assertThat(covers(number(3))).isTrue();
        assertThat(covers(number(4))).isFalse();
        assertThat(reason(number(2))).contains(InabilityReason.UNHEALTHY);
        assertThat(reason(number(3))).isEmpty();
    }

    @Test
    void aNewerStatementReplacesTheFormerAndAnOlderDoesNot() {
        peers.heard(statement(1, 2, 3, 2), 0);
        assertThat(peers.heard(statement(1, 1, 3, 3), 0)).isFalse();
        assertThat(peers.heard(statement(1, 2, 3, 2), 0)).as("said again").isFalse();
        assertThat(reason(number(3))).isEmpty();
        assertThat(peers.heard(statement(1, 3, 3), 0)).isTrue();
        assertThat(reason(number(2))).isEmpty();
    }

    @Test
    void aNewSessionBeginsAnewAndAFormerOneIsNotHeard() {
        peers.heard(statement(1, 9, 3, 2), 0);
        assertThat(peers.heard(statement(2, 1, 3, 3), 0)).isTrue();
        assertThat(reason(number(2))).isEmpty();
        assertThat(reason(number(3))).contains(InabilityReason.UNHEALTHY);
        assertThat(peers.heard(statement(1, 10, 3, 2), 0)).isFalse();
    }

    @Test
    void remembersSinceWhenANodeCanServeWhatItOnceCouldNot() {
        peers.heard(statement(1, 1, 3, 1, 2), 100);
        assertThat(report().orElseThrow().ableSince(number(1))).isEmpty();
        assertThat(report().orElseThrow().ableSince(number(3)))
                .as("always could")
                .isEmpty();
        peers.heard(statement(1, 2, 3, 2), 200);
        assertThat(report().orElseThrow().ableSince(number(1))).contains(200L);
        assertThat(report().orElseThrow().ableSince(number(2))).isEmpty();
        peers.heard(statement(1, 3, 3), 300);
        assertThat(report().orElseThrow().ableSince(number(1))).contains(200L);
        assertThat(report().orElseThrow().ableSince(number(2))).contains(300L);
        peers.heard(statement(1, 4, 3, 1), 400);
        assertThat(report().orElseThrow().ableSince(number(1))).isEmpty();
        peers.heard(statement(1, 5, 3), 500);
        assertThat(report().orElseThrow().ableSince(number(1))).contains(500L);
    }

    @Test
    void severalPagesCountTogetherInWhateverOrderTheyCome() {
        List<Inability> all = LongStream.rangeClosed(1, 2L * MessagePages.MAX_INABILITIES + 1)
                .mapToObj(i -> new Inability(number(i), InabilityReason.UNHEALTHY))
                .toList();
        List<Abilities> pages = MessagePages.abilities(CLUSTER, session(A, 1), 5, 9_999, all);
        assertThat(pages).hasSize(3);
        peers.heard(statement(1, 4, 9_999), 0);
        assertThat(peers.heard(pages.get(2), 0)).isFalse();
        assertThat(peers.heard(pages.get(0), 0)).isFalse();
        assertThat(peers.heard(pages.get(0), 0)).as("twice").isFalse();
        assertThat(reason(number(1))).as("the former still counts").isEmpty();
        assertThat(peers.heard(pages.get(1), 0)).isTrue();
        assertThat(all).allSatisfy(each -> assertThat(reason(each.definition())).contains(InabilityReason.UNHEALTHY));
    }

    @Test
    void aRepetitionExtendsTheLifetime() {
        long lifetime = ReportKind.LIFETIME.toNanos();
        peers.heard(statement(1, 1, 3, 2), 0);
        peers.heard(statement(1, 1, 3, 2), 10);
        assertThat(peers.abilities(A, lifetime)).isPresent();
        assertThat(peers.abilities(A, lifetime + 10)).isEmpty();
        assertThat(peers.heard(statement(1, 1, 3, 2), lifetime + 10))
                .as("known again")
                .isTrue();
    }

    private Optional<AbilityReport> report() {
        return peers.abilities(A, 1_000);
    }

    private boolean covers(DefinitionNumber definition) {
        return report().filter(report -> report.covers(definition)).isPresent();
    }

    private Optional<InabilityReason> reason(DefinitionNumber definition) {
        return report().flatMap(report -> report.inability(definition)).map(Inability::reason);
    }

    private static Abilities statement(long epoch, long sequence, long upTo, long... unable) {
        List<Inability> inabilities = LongStream.of(unable)
                .mapToObj(i -> new Inability(number(i), InabilityReason.UNHEALTHY))
                .toList();
        return MessagePages.abilities(CLUSTER, session(A, epoch), sequence, upTo, inabilities)
                .getFirst();
    }

    private static DefinitionNumber number(long value) {
        return new DefinitionNumber(value);
    }
}
