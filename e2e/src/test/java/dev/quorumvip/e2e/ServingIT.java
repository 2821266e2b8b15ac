package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.probe.SeenAnnouncement;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster without faults: the VIP is served by one node, and everybody says which. */
@Tag("smoke")
class ServingIT extends SharedClusterFixture {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void answersAfterPutAndFallsSilentAfterUnset() throws Exception {
        assertThat(rest(node(2)).putVip("").status()).isEqualTo(202);
        awaitSilence();
        awaitTrue("n3 knows that it is unset", () -> rest(node(3)).vip().isEmpty());
        assertNobodyAnswersFor(Duration.ofSeconds(1));
        assertThat(nodes()).noneMatch(this::hasAddress);

        Instant put = Instant.now();
        assertThat(rest(node(3)).putVip(CIDR).status()).isEqualTo(202);
        awaitServed(put);
        awaitTrue("n1 knows it", () -> rest(node(1)).vip().equals(CIDR));
        awaitKnown();
    }

    @Test
    @Tag("thorough")
    void everyNodeNamesTheHolderWhoseMacAnswers() throws Exception {
        Node holder = holder();
        for (Node node : nodes()) {
            awaitTrue(node + " names " + holder, () -> {
                JsonNode shown = rest(node).get("/v1/vips/default").json();
                return shown.path("state").asText().equals("HELD")
                        && shown.at("/holder/name").asText().equals(holder.name());
            });
            Programs.Outcome outcome = cluster.cli(node, "status", "-o", "json");
            assertThat(outcome.exitCode()).as(outcome.output()).isZero();
            JsonNode vip = vipIn(JSON.readTree(outcome.output()));
            assertThat(vip.path("state").asText()).isEqualTo("HELD");
            assertThat(vip.path("holder").path("name").asText()).isEqualTo(holder.name());
            assertThat(cluster.cli(node, "status").output()).contains(VIP, holder.name());
        }
        assertThat(vipIn(rest(holder).status()).path("holder").path("mac").asText())
                .isEqualTo(holder.mac().toString());
    }

    @Test
    void announcesInBothForms() {
        Instant start = Instant.now();
        assertThat(rest(node(1)).putVip("").status()).isEqualTo(202);
        awaitSilence();
        assertThat(rest(node(1)).putVip(CIDR).status()).isEqualTo(202);
        Node holder = awaitServed(Instant.now());
        awaitTrue("gratuitous ARP as request and as reply", () -> {
            Set<SeenAnnouncement.Form> forms = probe.recording(start, Instant.now()).announcements().stream()
                    .filter(seen -> seen.mac().equals(holder.mac()))
                    .map(SeenAnnouncement::form)
                    .collect(Collectors.toCollection(() -> EnumSet.noneOf(SeenAnnouncement.Form.class)));
            return forms.size() == 2;
        });
        awaitKnown();
    }

    @Test
    void commandLineSetsListsAndDeletesAVip() {
        Programs.Outcome set = cluster.cli(node(2), "vip", "set", "second", "10.77.0.60/24");
        assertThat(set.exitCode()).as(set.output()).isZero();
        awaitTrue("n3 knows it", () -> rest(node(3)).get("/v1/vips/second").status() == 200);
        assertThat(cluster.cli(node(3), "vip", "list").output()).contains("10.77.0.60", VIP);
        assertThat(rest(node(3))
                        .get("/v1/vips/second")
                        .json()
                        .at("/addresses/0")
                        .asText())
                .isEqualTo("10.77.0.60/24");
        Programs.Outcome delete = cluster.cli(node(1), "vip", "delete", "second");
        assertThat(delete.exitCode()).as(delete.output()).isZero();
        awaitTrue(
                "the second VIP is gone",
                () -> rest(node(3)).get("/v1/vips/second").status() == 404);
        assertThat(cluster.cli(node(3), "vip", "list").output()).doesNotContain("10.77.0.60");
    }

    @Test
    void memberListAgreesWithDqliteShapedStatus() {
        for (Node node : nodes()) {
            JsonNode status = rest(node).get("/status").json();
            assertThat(status.path("id").asLong()).isEqualTo(rest(node).id()).isBetween(1L, (1L << 53) - 1);
            assertThat(status.path("cluster_members")).hasSize(3);
            assertThat(status.path("cluster_members").findValuesAsText("role")).containsOnly("voter");
            assertThat(status.path("is_leader").asBoolean())
                    .isEqualTo(status.path("leader_id").asLong()
                            == status.path("id").asLong());
        }
        assertThat(cluster.cli(node(1), "members", "list").output()).contains("n1", "n2", "n3");
    }

    @Test
    void putsBackAnAddressRemovedByHand() {
        Node holder = holder();
        String shown = holder.namespace().ip("-oneline", "address", "show", "to", VIP);
        String withPrefix = shown.replaceFirst("(?s).*inet (\\S+).*", "$1");
        holder.namespace().ip("address", "delete", withPrefix, "dev", Node.INTERFACE);

        assertThat(awaitServed(Instant.now())).isEqualTo(holder);
        assertThat(hasAddress(holder)).isTrue();
    }
}
