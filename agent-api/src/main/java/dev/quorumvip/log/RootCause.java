package dev.quorumvip.log;

import java.util.Objects;
import java.util.stream.Stream;

/** Finds the original cause of an exception, which usually has the most useful message. */
public final class RootCause {
    /** Causes can form a cycle. */
    private static final int DEEPEST = 100;

    private RootCause() {}

    public static Throwable of(Throwable thrown) {
        return chain(thrown).toList().getLast();
    }

    /** The exception, its cause, the cause of that, and so on. */
    public static Stream<Throwable> chain(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(DEEPEST);
    }
}
