package dev.quorumvip.elect.consul;

import dev.quorumvip.agent.linux.process.OneLine;
import java.net.URI;
import java.util.regex.Pattern;

/** Finds out what an error from Consul means. Consul uses few HTTP statuses, so this looks at the text too. */
final class ConsulErrors {
    private static final int LONGEST = 300;

    /** From {@code agent/structs/errors.go}, and from the RPC layer between agents and servers. */
    private static final Pattern NO_LEADER = Pattern.compile("No cluster leader|No known Consul servers|leadership lost"
            + "|leadership transfer|node is not the leader|Raft leader not found|rpc error getting client"
            + "|failed to get conn|connection refused|i/o timeout|deadline exceeded|no route to host|EOF|stream closed"
            + "|connection reset");

    /** From creating a session, and from reporting that a check passes, without ACLs and with them. */
    private static final Pattern MISSING_CHECK =
            Pattern.compile("Missing check|does not have associated TTL|Unknown check");

    private ConsulErrors() {}

    /**
     * Throws an exception if this is not Consul's answer to the request itself, because of its limits or a missing leader.
     *
     * <p>There is a limit for connections from this machine, which includes other programs ({@code
     * http_max_conns_per_client}), and one for requests to the servers ({@code request_limits}, {@code agent/consul/rate}),
     * whose leader answers 503 to writes.
     */
    static void requireConsul(ConsulPort.Reply reply, URI agent) throws ConsulException {
        int status = reply.status();
        String body = reply.body();
        if (status == 429 || (status >= 500 && body.contains("rate limit exceeded"))) {
            throw new ConsulException(
                    ConsulTrouble.LIMITED,
                    (agent + " accepts no more requests for now: HTTP " + status + " " + line(body)).strip());
        }
        if (status > 500 || (status == 500 && NO_LEADER.matcher(body).find())) {
            throw new ConsulException(ConsulTrouble.NO_LEADER, agent + ": " + line(body));
        }
    }

    /**
     * The exception for an answer with another status than 200.
     *
     * @param what the request, such as "create a session"
     * @param right the right that the ACL token needs for it
     */
    static ConsulException of(ConsulPort.Reply reply, URI endpoint, String what, String right) {
        String said = line(reply.body());
        if (reply.status() == 403 || reply.body().contains("Permission denied")) {
            return reply.body().contains("ACL not found")
                    ? new ConsulException(
                            ConsulTrouble.TOKEN_UNKNOWN,
                            "the ACL token is not known to Consul: it has expired, was deleted or is mistyped (" + said
                                    + ")")
                    : new ConsulException(
                            ConsulTrouble.DENIED,
                            "the ACL token may not " + what + ": it needs " + right + " (" + said + ")");
        }
        if (reply.body().contains("Invalid Session TTL")) {
            return new ConsulException(
                    ConsulTrouble.REFUSED,
                    "Consul's servers do not accept this session TTL: give another --ttl, or change session_ttl_min "
                            + "on the servers (" + said + ")");
        }
        if (reply.body().contains("is in critical state")) {
            return new ConsulException(ConsulTrouble.CHECK_CRITICAL, said);
        }
        if (MISSING_CHECK.matcher(reply.body()).find()) {
            return new ConsulException(ConsulTrouble.CHECK_MISSING, said);
        }
        return new ConsulException(
                ConsulTrouble.REFUSED,
                "the elector could not " + what + ": " + endpoint + " answered HTTP " + reply.status() + ", " + said);
    }

    /** Shortens a text from Consul or the JDK to one line for a message. */
    static String line(String text) {
        return OneLine.of(text, LONGEST);
    }
}
