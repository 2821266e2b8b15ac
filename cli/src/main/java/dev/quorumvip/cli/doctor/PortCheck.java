package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.StorageException;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whether a port of the agent is free, or taken by an agent that runs.
 *
 * @param key the setting that the address comes from
 * @param endpoint where the port is
 * @param dataDir of an agent that may run already, and have the port; empty if it is not known
 * @param agentAnswers whether an agent with this configuration is known to run, also without its data directory
 */
record PortCheck(Protocol protocol, String key, HostPort endpoint, Optional<Path> dataDir, boolean agentAnswers)
        implements Check {

    /** What is bound to the port. */
    enum Protocol {
        TCP,
        UDP
    }

    @Override
    public CheckOutcome run() {
        String what = key + " " + protocol;
        try {
            InetSocketAddress address = endpoint.resolve();
            if (!isHere(address.getAddress())) {
                return CheckOutcome.fail(
                        what,
                        endpoint.host() + " is not an address of this machine",
                        "give an address that 'ip address' shows");
            }
            bind(address);
            return CheckOutcome.ok(what, endpoint + " is free");
        } catch (UnknownHostException e) {
            return CheckOutcome.fail(what, endpoint.host() + " does not resolve", "give an IP address");
        } catch (BindException e) {
            return taken(what, e);
        } catch (IOException e) {
            return CheckOutcome.fail(what, endpoint + " cannot be bound: " + e.getMessage(), "give another port");
        }
    }

    private CheckOutcome taken(String what, BindException e) {
        OptionalLong agent = runningAgent();
        if (agent.isPresent()) {
            return CheckOutcome.ok(what, endpoint + " is served by the running agent, process " + agent.getAsLong());
        } else if (agentAnswers) {
            return CheckOutcome.ok(what, endpoint + " is served by the running agent");
        }
        return CheckOutcome.fail(
                what,
                endpoint + " cannot be bound: " + e.getMessage(),
                "stop the process that 'ss -lnp' shows on port " + endpoint.port() + ", or give another port");
    }

    /** Its process, told by the lock on the data directory. */
    private OptionalLong runningAgent() {
        try {
            return dataDir.map(DataDirectory::holder).orElseGet(OptionalLong::empty);
        } catch (StorageException e) {
            return OptionalLong.empty(); // The check of the data directory says what is wrong with it.
        }
    }

    private void bind(InetSocketAddress address) throws IOException {
        switch (protocol) {
            case TCP -> {
                try (ServerSocket socket = new ServerSocket()) {
                    socket.bind(address);
                }
            }
            case UDP -> new DatagramSocket(address).close();
        }
    }

    /** All of 127.0.0.0/8 can be bound although no interface shows more than one address of it. */
    private static boolean isHere(InetAddress address) throws SocketException {
        return address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || NetworkInterface.getByInetAddress(address) != null;
    }
}
