package dev.quorumvip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorumvip.agent.linux.nftables.MachineNat.Translation;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.cli.doctor.CheckOutcome.Level;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TranslationChecksTest {
    private static final InetAddress OWN = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress NEAR = InetAddress.ofLiteral("192.0.2.50");
    private static final InetAddress FAR = InetAddress.ofLiteral("203.0.113.50");

    @Test
    void warnsOfARuleThatNamesAVipWithoutAFence() {
        assertThat(check(FAR, Set.of(FAR), Set.of()).level()).isEqualTo(Level.WARN);
        assertThat(check(NEAR, Set.of(), Set.of()).toString()).contains("WARN", "192.0.2.50 (a rule)");
    }

    @Test
    void acceptsFencedVipsAndOtherAddresses() {
        assertThat(check(NEAR, Set.of(NEAR), Set.of(NEAR)).level()).isEqualTo(Level.OK);
        assertThat(check(OWN, Set.of(), Set.of()).level()).isEqualTo(Level.OK);
        assertThat(check(FAR, Set.of(), Set.of()).level()).isEqualTo(Level.OK);
    }

    @Test
    void readsTheRulesOfLegacyIptables() {
        assertThat(TranslationChecks.parseLegacy("""
                *nat
                -A DOCKER -d 192.0.2.50/32 ! -i docker0 -p tcp -m tcp --dport 5432 -j DNAT --to-destination 172.17.0.2:5432
                -A OUTPUT ! -d 192.0.2.1/32 -j REDIRECT --to-ports 80
                -A POSTROUTING -d 192.0.2.1/32 -j MASQUERADE
                """))
                .containsExactly(new Translation(NEAR, "iptables-legacy, chain DOCKER"));
    }

    @Test
    void legacyRulesThatCannotBeListedAreNotTakenForNone(@TempDir Path root) throws IOException {
        FakeHost host = new FakeHost(root);
        TranslationChecks checks = new TranslationChecks(host.files());
        assertThat(checks.legacyRules("ip", List.of("false"))).isEmpty();

        host.file("/proc/net/ip_tables_names", "nat\n");
        assertThat(checks.legacyRules("ip", List.of("true"))).isEmpty();
        assertThatIOException()
                .isThrownBy(() -> checks.legacyRules("ip", List.of("false")))
                .withMessage("false failed with exit status 1");

        host.file("/proc/net/ip6_tables_names/unreadable", "");
        assertThatIOException()
                .isThrownBy(() -> checks.legacyRules("ip6", List.of("true")))
                .withMessageContaining("cannot be read");
    }

    /** As on a node of a large Kubernetes cluster, the rules are more than a tool's output may take in memory. */
    @Test
    void findsALegacyRuleAfterAnyNumberOfOthers(@TempDir Path root) throws IOException {
        FakeHost host = new FakeHost(root);
        host.file("/proc/net/ip_tables_names", "nat\n");
        String rules = "yes ':KUBE-SEP-" + "X".repeat(1_000) + " - [0:0]' | head -n 70000;"
                + " echo '-A DOCKER -d 192.0.2.50/32 -j DNAT --to-destination 172.17.0.2'";

        assertThat(new TranslationChecks(host.files()).legacyRules("ip", List.of("sh", "-c", rules)))
                .containsExactly(new Translation(NEAR, "iptables-legacy, chain DOCKER"));
    }

    @Test
    void warnsOfFlowOffload() {
        assertThat(TranslationChecks.flowOffload(List.of()).level()).isEqualTo(Level.OK);
        assertThat(TranslationChecks.flowOffload(List.of("inet filter")).toString())
                .contains("WARN", "inet filter");
    }

    @Test
    void warnsOfProxyArp(@TempDir Path root) {
        FakeHost host = new FakeHost(root);
        TranslationChecks checks = new TranslationChecks(host.files());
        assertThat(checks.proxyArp("eth0").toString()).contains("WARN", "not checked");

        host.file("/proc/net/arp", "IP address       HW type     Flags       HW address            Mask     Device\n");
        assertThat(checks.proxyArp("eth0").level()).isEqualTo(Level.OK);
        host.file("/proc/net/arp", "192.0.2.50       0x1         0xc         00:00:00:00:00:00     *        eth0\n");
        assertThat(checks.proxyArp("eth0").toString()).contains("WARN", "192.0.2.50");
    }

    private static CheckOutcome check(InetAddress named, Set<InetAddress> known, Set<InetAddress> fenced) {
        return TranslationChecks.rules(
                List.of(new Translation(named, "a rule")),
                known,
                fenced,
                List.of(new BoundAddress(OWN, 24, 2, false, Optional.empty())));
    }
}
