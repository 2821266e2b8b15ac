package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.log.RootCause;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Finds the causes of exceptions. */
final class Causes {
    private Causes() {}

    static Throwable of(Throwable wrapped) {
        Throwable inner = wrapped;
        while ((inner instanceof CompletionException || inner instanceof ExecutionException)
                && inner.getCause() != null) {
            inner = inner.getCause();
        }
        return inner;
    }

    /** The original cause for users, without a final full stop. Names its class only if the message is not enough. */
    static String text(Throwable thrown) {
        Throwable root = RootCause.of(thrown);
        String text = root instanceof IOException ? FileErrors.withFile(root) : root.toString();
        return text.replaceFirst("\\.$", "");
    }

    /** The message without the class name and the peer id that Ratis puts before it. */
    static String withoutPeer(Throwable thrown) {
        return String.valueOf(thrown.getMessage()).replaceFirst("^(\\S+ from Server )?\\S+@group-\\w+: ", "");
    }

    static IOException io(Throwable wrapped) {
        Throwable inner = of(wrapped);
        return inner instanceof IOException io ? io : new IOException(String.valueOf(inner), inner);
    }
}
