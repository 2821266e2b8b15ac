package dev.quorumvip.agent.linux.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine that lacks something. {@code RestAccessIT} tests a complete one. */
class LocalClientsTest {
    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9_900);
    private static final OptionalLong NONE = OptionalLong.empty();

    private static final LocalClients.Translations FORBIDDEN = accepted -> {
        throw new NetlinkException(Errno.EPERM, "look the connection up");
    };

    @Test
    void withoutTcpDiagNobodyIsKnownAndTheModuleIsNamed() {
        LocalClients clients = new LocalClients((client, server) -> NONE, FORBIDDEN, NONE);

        assertThatIOException().isThrownBy(() -> clients.uid(CLIENT, SERVER)).withMessageContaining("tcp_diag");
    }

    @Test
    void onlyATranslatedConnectionNeedsTheCapability() throws IOException {
        LocalClients direct = new LocalClients((client, server) -> OptionalLong.of(1_000), FORBIDDEN, NONE);
        LocalClients translated = new LocalClients(
                (client, server) -> client.equals(SERVER) ? OptionalLong.of(0) : NONE, FORBIDDEN, NONE);

        assertThat(direct.uid(CLIENT, SERVER)).isEqualTo(1_000);
        assertThatIOException()
                .isThrownBy(() -> translated.uid(CLIENT, SERVER))
                .withMessageContainingAll("NAT rule", "CAP_NET_ADMIN", "nf_conntrack_netlink");
    }

    /** Otherwise all of them would be administrators of an agent that runs as nobody. */
    @Test
    void usersOutsideTheAgentsUserNamespaceAreUnknown(@TempDir Path proc) throws IOException {
        Path map = Files.createDirectory(proc.resolve("self")).resolve("uid_map");
        Files.writeString(Files.createDirectories(proc.resolve("sys/kernel")).resolve("overflowuid"), "65000\n");
        LocalClients.Owners nobody = (client, server) -> OptionalLong.of(65_000);

        Files.writeString(map, "         0          0 4294967295\n");
        assertThat(new LocalClients(nobody, FORBIDDEN, LocalClients.unmappedUid(proc)).uid(CLIENT, SERVER))
                .isEqualTo(65_000);

        Files.writeString(map, "         0     100000      65536\n");
        LocalClients contained = new LocalClients(nobody, FORBIDDEN, LocalClients.unmappedUid(proc));
        assertThatIOException().isThrownBy(() -> contained.uid(CLIENT, SERVER)).withMessageContaining("user namespace");
    }
}
