package dev.quorumvip.agent.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.host.PeerNames;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.storage.DataDirectory.Whereabouts;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** After a power cut, the name server may be behind one of the cluster's VIPs. */
class UnresolvedNamesTest {
    private static final ClusterAddress LAST = ClusterAddress.parse("192.0.2.9:8800");
    private static final Optional<Whereabouts> MEMBER = Optional.of(new Whereabouts(Optional.of(LAST), List.of(LAST)));
    private static final PeerNames NAMES =
            new PeerNames(name -> name.equals("known") ? List.of(InetAddress.ofLiteral("192.0.2.1")) : List.of());

    private static SettingReader reader(ConfigKey key, String value) {
        return SettingReader.of(new ConfigFlags(Map.of(key, value), Optional.empty()), Map.of());
    }

    private static Optional<ClusterAddress> read(SettingReader reader, PeerNames names, Optional<Whereabouts> member) {
        PeerRules rules = new PeerRules(reader, names, () -> member);
        Optional<ClusterAddress> own = rules.findOwn();
        rules.readJoin(own);
        rules.readInitialPeers(own);
        return own;
    }

    @ParameterizedTest
    @EnumSource(names = {"BIND_CLUSTER", "INITIAL_PEERS", "JOIN"})
    void aMemberKeepsItsAddress(ConfigKey key) {
        SettingReader reader = reader(key, "a.example");
        assertThat(read(reader, NAMES, MEMBER)).contains(LAST);
        assertThat(reader.problems()).isEmpty();
        assertThat(reader.warnings()).singleElement().asString().contains("a.example");
    }

    @ParameterizedTest
    @EnumSource(names = {"BIND_CLUSTER", "INITIAL_PEERS", "JOIN"})
    void aNewNodeIsRefused(ConfigKey key) {
        SettingReader reader = reader(key, "a.example");
        assertThat(read(reader, NAMES, Optional.empty())).isEmpty();
        assertThat(reader.problems()).singleElement().asString().contains("'a.example' is unknown");
    }

    @ParameterizedTest
    @CsvSource({"known, 192.0.2.1:8800", "a.example:7000, 192.0.2.9:7000"})
    void aChangedAddressOrPortIsNotHidden(String configured, String address) {
        assertThat(read(reader(ConfigKey.BIND_CLUSTER, configured), NAMES, MEMBER))
                .contains(ClusterAddress.parse(address));
    }

    @Test
    void aMemberKeepsThePeersThatResolve() {
        SettingReader reader = reader(ConfigKey.JOIN, "known,a.example");
        assertThat(new PeerRules(reader, NAMES, () -> MEMBER).readJoin(Optional.of(LAST)))
                .containsExactly(ClusterAddress.parse("192.0.2.1:8800"));
    }

    @Test
    @Timeout(60)
    void aMemberDoesNotWaitForASilentNameServer() {
        CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
        try {
            SettingReader reader = reader(ConfigKey.INITIAL_PEERS, "a.example,b.example,c.example");
            assertThat(read(reader, new PeerNames(name -> answer.join()), MEMBER))
                    .contains(LAST);
            assertThat(reader.problems()).isEmpty();
        } finally {
            answer.complete(List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, a.example:9901, 127.0.0.1:9901",
        "true, known:9901, known:9901",
        "true, 192.0.2.7:9901, 192.0.2.7:9901",
        "true, :9901, 0.0.0.0:9901",
        "false, a.example:9901, a.example:9901"
    })
    void aMemberServesRestOnLoopback(boolean joined, String configured, String used) {
        PeerRules rules =
                new PeerRules(reader(ConfigKey.BIND_HTTP, configured), NAMES, () -> MEMBER.filter(stored -> joined));
        assertThat(rules.parseHttp(configured)).hasToString(used);
    }
}
