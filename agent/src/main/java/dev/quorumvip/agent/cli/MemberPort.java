package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** Tests a member's TCP port before 'join' changes anything. */
@FunctionalInterface
interface MemberPort {
    /** Long enough for a lost SYN, and for the kernel to give up on ARP. */
    Duration TIMEOUT = Duration.ofSeconds(4);

    /**
     * @param own the source, because firewalls may admit only that
     * @throws CommandFailedException with the cause, if there is no connection
     */
    void requireOpen(ClusterAddress own, ClusterAddress member);

    static void connect(ClusterAddress own, ClusterAddress member) {
        String firewall = "port " + member.port() + " (TCP and UDP)";
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(own.ip(), 0));
            socket.connect(member.toSocketAddress(), Math.toIntExact(TIMEOUT.toMillis()));
        } catch (BindException e) {
            throw CommandFailedException.usage("bind-cluster: " + own + " is not an address of this machine");
        } catch (SocketTimeoutException e) {
            throw new CommandFailedException(member + " does not answer on TCP. Check the address, and open " + firewall
                    + " in the firewalls. Nothing was changed.");
        } catch (IOException e) {
            throw new CommandFailedException("cannot connect to " + member + " (" + e.getMessage()
                    + "). Check the address, and run 'systemctl status quorumvip' on that machine. Its firewall must allow "
                    + firewall + ". Nothing was changed.");
        }
    }
}
