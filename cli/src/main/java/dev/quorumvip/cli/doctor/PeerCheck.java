package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * Whether a peer can be reached over TCP. {@link RunningAgent} covers UDP and the other direction.
 *
 * @param patience how long to wait for an answer
 */
record PeerCheck(ClusterAddress peer, Duration patience) implements Check {

    @Override
    public CheckOutcome run() {
        String what = "peer " + peer;
        try (Socket socket = new Socket()) {
            socket.connect(peer.toSocketAddress(), Math.toIntExact(patience.toMillis()));
            return CheckOutcome.ok(what, "answers");
        } catch (SocketTimeoutException e) {
            return CheckOutcome.fail(
                    what,
                    "did not answer within " + patience.toMillis() + " ms",
                    "open TCP and UDP port " + peer.port() + " in the firewalls between the machines");
        } catch (ConnectException e) {
            return CheckOutcome.warn(
                    what,
                    "the connection failed: " + e.getMessage(),
                    "make sure that the agent is running on the peer");
        } catch (IOException e) {
            return CheckOutcome.fail(
                    what,
                    "cannot be reached: " + e.getMessage(),
                    "check the route to " + peer.ip().getHostAddress());
        }
    }
}
