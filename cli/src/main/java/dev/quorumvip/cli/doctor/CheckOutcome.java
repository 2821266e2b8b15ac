package dev.quorumvip.cli.doctor;

import dev.quorumvip.api.Severity;

/**
 * What a check found.
 *
 * @param level whether the agent can work with it
 * @param what the thing that was looked at
 * @param detail what it is like
 * @param mend what to do about it; empty if nothing need be done
 */
public record CheckOutcome(Level level, String what, String detail, String mend) {

    /** How bad it is. */
    public enum Level {
        /** As it should be. */
        OK,
        /** Worth knowing, and possibly intended. */
        INFO,
        /** The agent works, but less well. */
        WARN,
        /** The agent does not work, or clients are not served. */
        FAIL;

        static Level of(Severity severity) {
            return switch (severity) {
                case OK -> OK;
                case INFO -> INFO;
                case WARNING -> WARN;
                case CRITICAL -> FAIL;
            };
        }
    }

    /** A finding of the agent. */
    static CheckOutcome of(String what, dev.quorumvip.api.Finding found) {
        return new CheckOutcome(Level.of(found.severity()), what, found.cause(), found.nextStep());
    }

    static CheckOutcome ok(String what, String detail) {
        return new CheckOutcome(Level.OK, what, detail, "");
    }

    static CheckOutcome warn(String what, String detail, String mend) {
        return new CheckOutcome(Level.WARN, what, detail, mend);
    }

    /** A check that could not run. It is never OK. */
    static CheckOutcome notChecked(String what, String why, String mend) {
        return warn(what, "not checked: " + why, mend);
    }

    static CheckOutcome fail(String what, String detail, String mend) {
        return new CheckOutcome(Level.FAIL, what, detail, mend);
    }

    /** One line: {@code FAIL  interface eth9      does not exist  → …}. */
    @Override
    public String toString() {
        String line = String.format("%-4s  %-24s  %s", level, what, detail);
        // Texts come from other machines too: no control sequence of theirs reaches this terminal.
        return (mend.isEmpty() ? line : line + "  → " + mend).replaceAll("\\p{Cntrl}", "?");
    }
}
