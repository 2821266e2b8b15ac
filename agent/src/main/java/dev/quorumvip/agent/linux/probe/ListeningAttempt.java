package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.linux.netlink.ListeningSockets;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ListeningCheck.Listener;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Looks for a socket that listens on the check's port. */
record ListeningAttempt(ListeningCheck check) implements NetworkProbe.Attempt {
    @Override
    public String make(Deadline deadline) throws IOException, FailedCheckException {
        List<Listener> bound = ListeningSockets.on(check.port(), check.protocol());
        String port = check.port() + "/" + check.protocol();
        if (bound.stream().anyMatch(check::isServedBy)) {
            return "port " + port + " is open";
        }
        if (bound.isEmpty()) {
            throw new FailedCheckException("nothing listens on port " + port);
        }
        throw new FailedCheckException("port " + port + " is open only on "
                + bound.stream().distinct().limit(3).map(ListeningAttempt::text).collect(Collectors.joining(", "))
                + check.address()
                        .map(wanted -> ", not on " + IpText.of(wanted))
                        .orElse(", which clients cannot reach"));
    }

    private static String text(Listener socket) {
        return IpText.of(socket.bound())
                + (socket.ipv6Only() && socket.bound().isAnyLocalAddress() ? " (IPv6 only)" : "");
    }
}
