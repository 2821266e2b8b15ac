package dev.quorumvip.operator.runtime;

import dev.quorumvip.log.RootCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.SocketException;
import java.nio.file.NoSuchFileException;

/**
 * Why a call of Fabric8 failed. Its own message says why only if the API server answered. Otherwise it is "An error has
 * occurred" or "Operation … failed", and the reason is in the innermost cause.
 */
public final class Reason {
    private Reason() {}

    /** Returns one line, because a parser's next ones quote the file, which may hold a key. */
    public static String of(Throwable thrown) {
        Throwable failure = RootCause.chain(thrown)
                .filter(cause -> cause instanceof KubernetesClientException answer && answer.getCode() > 0)
                .findFirst()
                .orElseGet(() -> RootCause.of(thrown));
        String text = failure instanceof KubernetesClientException
                        || (failure instanceof SocketException && failure.getMessage() != null)
                ? String.valueOf(failure.getMessage())
                : failure instanceof NoSuchFileException missing
                        ? missing.getFile() + " does not exist"
                        : failure.toString();
        // Fabric8 adds all fields of the server's Status, whose message it has just quoted.
        return text.lines().findFirst().orElse("").replaceFirst(" Received status: .*", "");
    }
}
