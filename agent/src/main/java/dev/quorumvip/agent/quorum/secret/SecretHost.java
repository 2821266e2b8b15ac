package dev.quorumvip.agent.quorum.secret;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import java.util.Optional;
import java.util.function.Consumer;

/** This node's secret, its token, and the connections that carry a secret. Calls and callbacks run on the agent's loop. */
public interface SecretHost {

    /** A secret that is not in use yet. Both methods run {@code then} once it is on disk and in use. */
    interface Secret {

        /** Uses only this secret. */
        void adopt(Runnable then);

        /** Uses this secret, and still accepts agents without one until all members have it. */
        void introduce(Runnable then);
    }

    /** @param secret present if the answer is {@link SecretAnswer#GRANTED} */
    record Reply(SecretAnswer answer, Optional<Secret> secret) {}

    /** Whether the configuration has the secret itself. */
    boolean isGiven();

    boolean hasSecret();

    /** Whether the configuration has an expiring token. */
    boolean hasToken();

    /** Whether this node has no secret, or still accepts agents that have none. */
    boolean isOpen();

    Secret generate();

    /** Asks for the secret, with the token if there is one. {@code then} runs once, within a bounded time. */
    void ask(ClusterAddress member, Consumer<Reply> then);
}
