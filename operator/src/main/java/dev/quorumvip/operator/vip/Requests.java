package dev.quorumvip.operator.vip;

import dev.quorumvip.api.FieldError;
import dev.quorumvip.api.Problem;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentApi;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Sends definitions to an agent, and translates its answer for the VirtualIP's conditions. */
final class Requests {
    private Requests() {}

    static Acceptance put(AgentApi agent, String name, VipSpec spec, OptionalLong takeOver) {
        try {
            agent.putVip(name, spec, takeOver);
            return new Acceptance.Told();
        } catch (AgentCallException e) {
            String message = message(e);
            return e.lasting() && !e.hasReason(ProblemReason.PRECONDITION_FAILED)
                    ? new Acceptance.Refused(e.reason().map(Requests::reason).orElse("Refused"), message)
                    : new Acceptance.Open(message);
        }
    }

    private static String reason(ProblemReason reason) {
        return switch (reason) {
            case ADDRESS_IN_USE -> "AddressInUse";
            case NODE_ADDRESS -> "NodeAddress";
            case OWNED -> "OwnedByAnother";
            case STALE -> "Stale";
            case FEATURE_LEVEL -> "UpgradeNotFinished";
            case CONFLICT -> "Conflict";
            default -> "InvalidDefinition";
        };
    }

    /** Returns one line, as is usual for a condition's message. */
    private static String message(AgentCallException e) {
        Optional<List<FieldError>> errors = e.problem().map(Problem::errors);
        return errors.map(all -> all.stream()
                        .map(error -> error.field() + ": " + error.detail())
                        .collect(Collectors.joining("; ")))
                .orElse(String.valueOf(e.getMessage()).replace('\n', ' '));
    }
}
