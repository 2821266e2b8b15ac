package dev.quorumvip.agent.runtime.files;

import java.io.IOException;

/** A file that people write is not what it should be; the message says what is wrong with that line. */
public final class UnreadableTextException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int line;

    public UnreadableTextException(int line, String reason) {
        super(reason);
        this.line = line;
    }

    /** Where it is wrong, from 1. */
    public int line() {
        return line;
    }

    /** What is wrong, to follow the name of the file. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
