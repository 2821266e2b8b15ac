package dev.quorumvip.cli.connection;

import dev.quorumvip.api.Problem;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.client.AgentCallException;
import java.util.Set;

/** The error message of a failed call. */
public final class FailureText {
    /** Parts of REST requests that a command fills in. Their names mean nothing to its user. */
    private static final Set<String> FILLED_IN = Set.of("to", "id", "set", "clusterId", "initialPeers", "revision");

    /** Refusals whose detail names the field. */
    private static final Set<ProblemReason> NAME_THE_FIELD = Set.of(
            ProblemReason.OWNED,
            ProblemReason.FEATURE_LEVEL,
            ProblemReason.MISSING_FIELD,
            ProblemReason.UNKNOWN_FIELD,
            ProblemReason.DUPLICATE_FIELD,
            ProblemReason.NOT_A_STRING,
            ProblemReason.WRONG_TYPE,
            ProblemReason.OUT_OF_RANGE);

    private FailureText() {}

    /** Why a call failed, and the option that may help. */
    public static String of(AgentCallException failure) {
        String hint = switch (failure.kind()) {
            case UNREACHABLE, NOT_AN_AGENT -> " (--http, QUORUMVIP_HTTP)";
            case REFUSED -> failure.hasReason(ProblemReason.OWNED) ? " (--take-over)" : "";
            case SILENT, INTERRUPTED -> "";
        };
        return inWordsOfCommands(failure) + hint;
    }

    /** The client puts the REST field first. It stays only where it tells which part of a definition is meant. */
    private static String inWordsOfCommands(AgentCallException failure) {
        return failure.problem()
                .filter(problem -> problem.errors() == null && problem.field() != null)
                .filter(problem -> FILLED_IN.contains(problem.field())
                        || (NAME_THE_FIELD.contains(problem.reason()) && !isNested(String.valueOf(problem.field()))))
                .map(Problem::detail)
                .orElse(String.valueOf(failure.getMessage()));
    }

    /** The detail about a field of an inner object has only the last part of its path. Entries of a map are named in full. */
    private static boolean isNested(String field) {
        return field.contains(".") && !field.startsWith("priorities.");
    }
}
