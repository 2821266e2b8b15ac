package dev.quorumvip.agent.model.state;

/** The outcome of a command. Peers exchange the names of these records, so they must not be renamed. */
public sealed interface Outcome {
    /** The command has taken effect, or had before. */
    record Accepted() implements Outcome {}

    /** It changed nothing. */
    record Refused(RefusalCause cause) implements Outcome {}

    default boolean accepted() {
        return this instanceof Accepted;
    }
}
