package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.api.ProblemReason;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which owner a VIP must have so that a request may delete it. */
public sealed interface DeleteClaim {
    /** The VIP must have no owner. */
    record Unowned() implements DeleteClaim {}

    record OwnedBy(String owner) implements DeleteClaim {}

    /** Any owner, or none. */
    record Anybodys() implements DeleteClaim {}

    /** Reads the parameters {@code owner} and {@code takeOver} of a {@code DELETE} request. */
    static DeleteClaim read(@Nullable String query) throws InvalidRequestException {
        QueryFields fields = QueryFields.read(query, Set.of("takeOver", "owner"));
        boolean takeOver = fields.flag("takeOver", false);
        Optional<String> owner = fields.find("owner");
        Optional<String> problem = owner.flatMap(Owner::problemOf);
        if (problem.isEmpty() && takeOver && owner.isPresent()) {
            problem = Optional.of("specify 'owner' or 'takeOver', but not both");
        }
        if (problem.isPresent()) {
            throw new InvalidRequestException("owner", ProblemReason.INVALID_VALUE, problem.get());
        }
        return takeOver ? new Anybodys() : owner.<DeleteClaim>map(OwnedBy::new).orElseGet(Unowned::new);
    }
}
