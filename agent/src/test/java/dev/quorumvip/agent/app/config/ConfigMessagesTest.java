package dev.quorumvip.agent.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeName;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What is said of each wrong value. */
class ConfigMessagesTest {

    @ParameterizedTest
    @MethodSource
    void explainsWrongValue(ConfigKey key, String value, String reason) {
        assertThat(ConfigFixture.complete().flag(key, value).problems())
                .containsExactly(key.yaml() + " (" + key.flag() + "): " + reason);
    }

    static Stream<Arguments> explainsWrongValue() {
        return Stream.of(
                arguments(ConfigKey.DATA_DIR, " ", "is empty: give a value, or leave it out"),
                arguments(ConfigKey.DATA_DIR, "a\0b", "is not a path: Nul character not allowed: a\0b"),
                arguments(
                        ConfigKey.DATA_DIR,
                        "/proc/self/status",
                        "/proc/self/status is a file, but must be a directory"),
                arguments(ConfigKey.BIND_CLUSTER, ":8800", "':8800' has nothing before the port: write IP:PORT"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "2001:db8::1:8800",
                        "'2001:db8::1:8800' is not IP:PORT: write an IPv6 address in brackets, as in"
                                + " [2001:db8::1]:8800"),
                arguments(ConfigKey.BIND_CLUSTER, "192.0.2.1:x", "port 'x' is not a number from 1 to 65535"),
                arguments(ConfigKey.BIND_CLUSTER, "192.0.2.1:0", "port 0 is not from 1 to 65535"),
                arguments(ConfigKey.BIND_CLUSTER, "192.0.2.1:65536", "port 65536 is not from 1 to 65535"),
                arguments(ConfigKey.BIND_CLUSTER, "node_1:8800", "'node_1' is not an IP address"),
                arguments(ConfigKey.BIND_CLUSTER, "192.0.2.256:8800", "'192.0.2.256' is not an IP address"),
                arguments(ConfigKey.BIND_CLUSTER, "192.0.2.01:8800", "'192.0.2.01' is not an IP address"),
                arguments(ConfigKey.BIND_CLUSTER, "192.0.2:8800", "'192.0.2' is not an IP address"),
                arguments(ConfigKey.BIND_CLUSTER, "[[::1]]:8800", "'[::1]' is not an IP address"),
                arguments(ConfigKey.BIND_CLUSTER, "[2001:db8:::1]:8800", "'2001:db8:::1' is not an IP address"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "[fe80::1%eth0]:8800",
                        "'fe80::1%eth0' has a zone: give an address without one"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "[fe80::1]:8800",
                        "fe80::1 is a link-local address, which is valid on one link only: give a global"
                                + " or unique local address"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "[::ffff:192.0.2.1]:8800",
                        "'::ffff:192.0.2.1' is an IPv4 address in IPv6 form: write 192.0.2.1"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "[::]:8800",
                        ":: is the wildcard address, which peers cannot connect to: give a specific IP address"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "224.0.0.1:8800",
                        "224.0.0.1 is a multicast address, not the address of one machine"),
                arguments(
                        ConfigKey.BIND_CLUSTER,
                        "255.255.255.255:8800",
                        "255.255.255.255 is the broadcast address, not the address of one machine"),
                arguments(
                        ConfigKey.BIND_HTTP,
                        "9900",
                        "'9900' has no host: write 127.0.0.1:9900, or :9900 to listen on all addresses"),
                arguments(ConfigKey.BIND_HTTP, "127.0.0.300:9900", "'127.0.0.300' is not an IP address"),
                arguments(ConfigKey.BIND_HTTP, "my_host:9900", "'my_host' is neither a host name nor an IP address"),
                arguments(
                        ConfigKey.BIND_HTTP,
                        "0.0.0.0:8800",
                        "0.0.0.0:8800 and bind-cluster 192.0.2.1:8800 use the same TCP port: change one of the ports"),
                arguments(
                        ConfigKey.BIND_HTTP,
                        "192.0.2.1:8800",
                        "192.0.2.1:8800 and bind-cluster 192.0.2.1:8800 use the same TCP port: change one of the ports"),
                arguments(
                        ConfigKey.IFACE,
                        "sixteencharacter",
                        "'sixteencharacter' is not an interface name: use at most 15 bytes, without '/', ':' or spaces"),
                arguments(
                        ConfigKey.IFACE,
                        "eth0:1",
                        "'eth0:1' is not an interface name: use at most 15 bytes, without '/', ':' or spaces"),
                arguments(
                        ConfigKey.IFACE,
                        "..",
                        "'..' is not an interface name: use at most 15 bytes, without '/', ':' or spaces"),
                arguments(ConfigKey.JOIN, "192.0.2.2:8800,", "has an empty entry"),
                arguments(ConfigKey.JOIN, "192.0.2.2:8800,192.0.2.2:8800", "lists 192.0.2.2:8800 twice"),
                arguments(
                        ConfigKey.JOIN,
                        "192.0.2.1:8800",
                        "lists only this agent's own address: add the address of a cluster member"),
                arguments(
                        ConfigKey.JOIN,
                        "[2001:db8::2]:8800",
                        "[2001:db8:0:0:0:0:0:2]:8800 is an IPv6 address, but bind-cluster 192.0.2.1:8800 is an IPv4 address:"
                                + " all agents of a cluster must use the same address family"),
                arguments(
                        ConfigKey.INITIAL_PEERS,
                        "192.0.2.2:8800,192.0.2.3:8800,192.0.2.4:8800",
                        "does not contain this agent's own bind-cluster address 192.0.2.1:8800"),
                arguments(
                        ConfigKey.INITIAL_PEERS,
                        "192.0.2.1:8800,192.0.2.2:8800,192.0.2.2:8800",
                        "lists 192.0.2.2:8800 twice"),
                arguments(
                        ConfigKey.INITIAL_PEERS,
                        "192.0.2.1:1,192.0.2.1:2,192.0.2.1:3,192.0.2.1:4,192.0.2.1:5,192.0.2.1:6,192.0.2.1:7,"
                                + "192.0.2.1:8800",
                        "lists 8 peers, but the maximum is 7: add the other nodes with 'join'"),
                arguments(ConfigKey.NODE_NAME, "Node1", "'Node1' is not a valid node name: " + NodeName.RULE),
                arguments(ConfigKey.NODE_NAME, "a..b", "'a..b' is not a valid node name: " + NodeName.RULE),
                arguments(ConfigKey.NODE_NAME, "a-", "'a-' is not a valid node name: " + NodeName.RULE),
                arguments(
                        ConfigKey.FAILOVER_PROFILE,
                        "fasst",
                        "'fasst' is not one of fast, balanced, conservative: did you mean fast?"),
                arguments(ConfigKey.LEASE_DURATION, "soon", "'soon' is not a duration: write for example 200ms or 2s"),
                arguments(ConfigKey.LEASE_DURATION, "-2s", "'-2s' is negative: write for example 200ms or 2s"),
                arguments(ConfigKey.LEASE_DURATION, "31s", "is 31s, but must be from 100ms to 30s"),
                arguments(
                        ConfigKey.LEASE_DURATION,
                        "200ms",
                        "this value also needs a shorter renew-interval. With the profile 'balanced', renew-interval is"
                                + " 100ms, but must be at most a fifth of the lease duration of 200ms, that is 40ms"),
                arguments(ConfigKey.RENEW_INTERVAL, "1ms", "is 1ms, but must be at least 10ms"),
                arguments(
                        ConfigKey.RENEW_INTERVAL,
                        "101ms",
                        "is 101ms, but must be at most a fifth of the lease duration of 500ms, that is 100ms"),
                arguments(ConfigKey.LOG_FORMAT, "jsn", "'jsn' is not one of text, json: did you mean json?"),
                arguments(ConfigKey.LOG_LEVEL, "loud", "'loud' is not one of error, warn, info, debug, trace"));
    }

    @Test
    void explainsWrongTimingOfBothNumbersAtBothKeys() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.LEASE_DURATION, "50ms")
                        .flag(ConfigKey.RENEW_INTERVAL, "9ms")
                        .problems())
                .containsExactly(
                        "lease-duration (--lease-duration): is 50ms, but must be from 100ms to 30s",
                        "renew-interval (--renew-interval): is 9ms, but must be at least 10ms");
    }

    @Test
    void checksGivenDurationsEvenIfTheProfileIsWrong() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.FAILOVER_PROFILE, "slow")
                        .flag(ConfigKey.RENEW_INTERVAL, "1")
                        .problems())
                .containsExactly(
                        "failover-profile (--failover-profile): 'slow' is not one of fast, balanced, conservative",
                        "renew-interval (--renew-interval): '1' has no unit: write 1ms or 1s");
    }

    @Test
    void refusesJoinTogetherWithInitialPeers() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.INITIAL_PEERS, "192.0.2.1:8800")
                        .env("QUORUMVIP_JOIN", "192.0.2.2:8800")
                        .problems())
                .containsExactly("initial-peers (--initial-peers): cannot be combined with join"
                        + " (QUORUMVIP_JOIN): remove one of the two settings");
    }

    @Test
    void refusesDefaultHttpPortThatTheClusterPortTakes() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.BIND_CLUSTER, "127.0.0.1:9900")
                        .problems())
                .containsExactly(
                        "bind-http 127.0.0.1:9900 and bind-cluster 127.0.0.1:9900 use the same TCP port: change one of the ports");
    }

    @Test
    void refusesHostNameThatIsNoNodeName() {
        assertThat(ConfigFixture.complete().hostName("my_host").problems())
                .containsExactly("node-name is not set, and the host name 'my_host' is not a valid node name."
                        + " Set a name with --node-name: use a DNS name of at most 253 characters."
                        + " Each part must have 1 to 63 lower-case letters, digits or hyphens, and must not begin"
                        + " or end with a hyphen");
    }

    @Test
    void warnsOfEvenNumberOfFounders() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.INITIAL_PEERS, "192.0.2.1:8800,192.0.2.2:8800")
                        .warnings())
                .contains("initial-peers (--initial-peers): lists 2 peers, but a cluster of 2 tolerates no more"
                        + " failures than a cluster of 1: use an odd number of peers");
    }

    @Test
    void leavesThisAgentOutOfJoinWithAWarning() {
        ConfigFixture fixture = ConfigFixture.complete().flag(ConfigKey.JOIN, "192.0.2.1:8800,192.0.2.2:8800");

        assertThat(fixture.load().join()).extracting(ClusterAddress::toString).containsExactly("192.0.2.2:8800");
        assertThat(fixture.warnings())
                .contains("join (--join): 192.0.2.1:8800 is this agent's own address and is ignored");
    }

    @Test
    void namesTheSettingInEachLoggedWarning() {
        ConfigFixture fixture = ConfigFixture.complete()
                .flag(ConfigKey.JOIN, "192.0.2.1:8800,192.0.2.2:8800")
                .flag(ConfigKey.ALLOW_EXEC_CHECKS, "true")
                .env("QUORUMVIP_IFAC", "eth0");

        assertThat(fixture.loaded().warnings())
                .map(ConfigProblem::sentence)
                .hasSize(3)
                .contains(
                        "setting 'join': 192.0.2.1:8800 is this agent's own address and is ignored",
                        "QUORUMVIP_IFAC is not a known variable and has no effect: did you mean QUORUMVIP_IFACE?")
                .anyMatch(text -> text.startsWith("setting 'allow-exec-checks' lets anyone who"));
    }

    @Test
    void warnsOfLoopbackAddress() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.BIND_CLUSTER, "[::1]:8800")
                        .warnings())
                .contains(
                        "bind-cluster (--bind-cluster): [0:0:0:0:0:0:0:1]:8800 is a loopback address: only agents on this machine"
                                + " can reach it");
    }

    @Test
    void acceptsTheRightValuesWithoutAWarning() {
        assertThat(ConfigFixture.complete()
                        .flag(ConfigKey.INITIAL_PEERS, "192.0.2.1:8800,192.0.2.2:8800,192.0.2.3:8800")
                        .warnings())
                .isEmpty();
    }
}
