package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.status.KernelSettings.Use;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init") // JUnit sets the directory
class KernelSettingsTest {
    private static final Use WEB = Use.of("web", VipAddress.parse("192.0.2.5/24"), true, false);
    private static final Use WEB6 = Use.of("web", VipAddress.parse("2001:db8::5/64"), true, false);

    private final Map<String, List<InetAddress>> addresses =
            new HashMap<>(Map.of("eth0", List.of(InetAddress.ofLiteral("192.0.2.11"))));

    @TempDir
    Path root;

    @BeforeEach
    void defaults() throws IOException {
        set("ipv4/conf/eth0/arp_ignore", 0);
        set("ipv6/conf/eth0/disable_ipv6", 0);
    }

    @ParameterizedTest
    @CsvSource({
        "ipv4/conf/eth0/proxy_arp, 1, WARNING, 0",
        "ipv4/conf/all/proxy_arp, 1, WARNING, 0",
        "ipv4/conf/eth0/proxy_arp_pvlan, 1, WARNING, 0",
        "ipv6/conf/all/proxy_ndp, 1, WARNING, 0",
        "ipv4/conf/all/arp_ignore, 8, WARNING, 1",
        "ipv6/conf/eth0/disable_ipv6, 1, WARNING, 0",
        "ipv4/conf/eth0/drop_gratuitous_arp, 1, INFO, 0",
        "ipv6/conf/eth0/drop_unsolicited_na, 1, INFO, 0",
        "ipv4/icmp_echo_ignore_all, 1, INFO, 0",
        "ipv6/icmp/echo_ignore_all, 1, INFO, 0"
    })
    void namesTheSettingAndTheCommandThatCorrectsIt(String setting, int value, Severity severity, int better)
            throws IOException {
        assertThat(examine(WEB, WEB6)).isEmpty();
        set(setting, value);
        String name = "net." + setting.replace('/', '.');
        assertThat(examine(WEB, WEB6)).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(severity);
            assertThat(finding.cause()).startsWith(name + " is " + value + ": ");
            assertThat(finding.nextStep()).contains("sysctl -w " + name + "=" + better);
            assertThat(finding.vips()).containsExactly("web");
        });
        assertThat(examine(setting.startsWith("ipv4") ? WEB6 : WEB))
                .as("the other family")
                .isEmpty();
    }

    @Test
    void arpIgnoreTwoMattersOnlyWithoutAnOwnAddressInTheSubnet() throws IOException {
        set("ipv4/conf/all/arp_ignore", 1);
        set("ipv4/conf/eth0/arp_ignore", 2);
        VipAddress far = VipAddress.parse("198.51.100.5/24");
        assertThat(examine(WEB, Use.of("far", far, true, false), Use.of("not-here", far, false, false)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.vips()).containsExactly("far"));
    }

    @Test
    void arpFilterMattersOnlyWithASecondInterfaceInTheSubnet() throws IOException {
        set("ipv4/conf/all/arp_filter", 1);
        assertThat(examine(WEB)).isEmpty();
        addresses.put("eth1", List.of(InetAddress.ofLiteral("192.0.2.12")));
        assertThat(examine(WEB)).hasSize(1);
    }

    @Test
    void aStrictReversePathFilterMattersOnlyIfRepliesLeaveElsewhere() throws IOException {
        set("ipv4/conf/all/rp_filter", 1);
        defaultRoute("eth0");
        assertThat(examine(WEB)).isEmpty();
        defaultRoute("eth1");
        assertThat(examine(WEB)).hasSize(1);
        assertThat(examine(Use.of("web", VipAddress.parse("192.0.2.5/24"), true, true)))
                .as("with a gateway")
                .isEmpty();
        set("ipv4/conf/eth0/rp_filter", 2);
        assertThat(examine(WEB)).isEmpty();
    }

    @Test
    void writesAVlanAsSysctlDoesAndNoticesAKernelWithoutIpv6() throws IOException {
        set("ipv4/conf/eth0.7/proxy_arp", 1);
        assertThat(new KernelSettings(root, () -> addresses).examine("eth0.7", List.of(WEB, WEB6)))
                .containsExactly(
                        new MachineDiagnostic.HarmfulSysctl(
                                "net.ipv4.conf.eth0/7.proxy_arp",
                                1,
                                MachineDiagnostic.Harm.PROXY_ARP,
                                "eth0.7",
                                List.of("web")),
                        new MachineDiagnostic.NoIpv6("eth0.7", List.of("web")));
    }

    private List<Finding> examine(Use... uses) {
        return new KernelSettings(root, () -> addresses)
                .examine("eth0", List.of(uses)).stream()
                        .map(Catalogue::describe)
                        .toList();
    }

    private void defaultRoute(String iface) throws IOException {
        write(
                "proc/net/route",
                "Iface\tDestination\n" + iface + "\t00000000\t010200C0\t0003\t0\t0\t0\t00000000\t0\t0\t0");
    }

    private void set(String setting, int value) throws IOException {
        write("proc/sys/net/" + setting, String.valueOf(value));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text + "\n");
    }
}
