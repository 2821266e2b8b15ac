package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.api.FieldError;
import dev.quorumvip.api.ProblemReason;
import java.util.List;
import java.util.stream.Collectors;

/** Fields of the request are wrong, whatever the cluster's state. The answer is 400. */
public final class InvalidRequestException extends ControlPlaneException {

    private final transient List<FieldError> errors;

    /**
     * @param field a property of the body, a parameter, or {@code "body"} for the whole body
     * @param message one sentence that also says what to do
     */
    public InvalidRequestException(String field, ProblemReason reason, String message) {
        super(reason, message);

        this.errors = List.of(new FieldError(field, reason, message));
    }

    /** Reports several wrong fields, at least one. {@link #field} and {@link #reason} are those of the first. */
    public InvalidRequestException(List<FieldProblem> problems) {
        super(problems.getFirst().reason(), message(problems));

        this.errors = problems.stream()
                .map(problem -> new FieldError(problem.field(), problem.reason(), problem.message()))
                .toList();
    }

    private static String message(List<FieldProblem> problems) {
        return problems.size() == 1
                ? problems.getFirst().message()
                : problems.size() + " problems: "
                        + problems.stream().map(FieldProblem::toString).collect(Collectors.joining("; "));
    }

    public String field() {
        return errors.getFirst().field();
    }

    public List<FieldError> errors() {
        return errors;
    }
}
