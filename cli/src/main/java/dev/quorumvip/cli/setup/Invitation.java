package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.raft.transport.JoinToken;
import java.time.Duration;
import java.time.Instant;

/** The command line that adds another machine to the cluster of {@code member}. */
public record Invitation(ClusterAddress member, JoinToken token) {
    /** How long a token is valid by default. */
    public static final String USUAL_TTL = "1h";

    /** @param witness whether the machine becomes the witness of a control plane, which also needs a certificate */
    public static Invitation of(ClusterAddress member, ClusterSecret secret, Duration ttl, boolean witness) {
        // Rounded up, so that the token is valid for at least that long.
        long expires = Instant.now().plus(ttl).getEpochSecond() + 1;
        return new Invitation(member, JoinToken.of(secret.bytes(), new JoinToken.Terms(expires, witness)));
    }

    public String command() {
        String address = member.toString();
        return "quorumvip join "
                + (member.port() == InitCommand.PORT ? address.substring(0, address.lastIndexOf(':')) : address)
                + " --token " + token.text()
                + (token.terms().withCertificate() ? " --witness" : "");
    }

    public String caution() {
        return "The token expires at " + token.expires() + ". Until then, anyone who has it and can reach port "
                + member.port() + " can take over the virtual IPs.";
    }
}
