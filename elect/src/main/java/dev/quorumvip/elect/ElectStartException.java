package dev.quorumvip.elect;

/** The program cannot start. The message says why and what to do. */
final class ElectStartException extends Exception {
    ElectStartException(String message) {
        super(message);
    }

    ElectStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
