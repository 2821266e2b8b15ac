package dev.quorumvip.agent.linux.probe;

import java.io.IOException;

/** An answer is not valid HTTP. The message says why. */
final class HttpFormatException extends IOException {
    HttpFormatException(String message) {
        super(message);
    }
}
