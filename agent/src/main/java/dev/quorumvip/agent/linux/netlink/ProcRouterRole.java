package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.serving.layer2.announcement.RouterRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads {@code net.ipv6.conf.INTERFACE.forwarding} in the network namespace of the calling thread. The kernel uses the
 * same setting for the router flag of its advertisements ({@code ndisc_recv_ns()} in net/ipv6/ndisc.c).
 */
public final class ProcRouterRole implements RouterRole {
    private static final Logger LOG = LoggerFactory.getLogger(ProcRouterRole.class);
    private static final Path INTERFACES = Path.of("/proc/sys/net/ipv6/conf");

    @Override
    public boolean forwards(String interfaceName) {
        try {
            String value = Files.readString(INTERFACES.resolve(interfaceName).resolve("forwarding"))
                    .strip();
            return !value.equals("0"); // 2 also means forwarding (Documentation/networking/ip-sysctl.rst)
        } catch (IOException e) {
            LOG.atDebug()
                    .addKeyValue("interface", interfaceName)
                    .addKeyValue("reason", e.toString())
                    .log("cannot read whether this machine forwards packets: assuming that forwarding is off");
            return false;
        }
    }
}
