package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.nftables.GateCommand.Verb;
import java.util.List;

/** Translates commands into the changes that the rules of {@link CommandChain} would make. */
final class CommandTransaction {
    private CommandTransaction() {}

    /**
     * A transaction has taken effect when the call returns, so only the lease needs its permit. Deleting an expired element fails
     * the whole transaction. That refuses a late command, and an extension of an expired lease.
     *
     * @param commands of one family and verb. Only those for addresses may be more than one
     * @param longestLeaseMillis see the rule for {@code BEGIN}
     */
    static List<NftChange> of(List<GateCommand> commands, int longestLeaseMillis) {
        GateCommand command = commands.getFirst();
        int family = command.family().number();
        String set = command.verb().set();
        List<Key> permit = List.of(command.permit());
        List<Key> lease = FenceTable.protocol(command.family());
        List<Key> subjects = commands.stream().map(GateCommand::subject).toList();
        return switch (command.verb()) {
            case PERMIT -> List.of(new NftChange.AddElements(family, set, permit, command.millis()));
            case BEGIN, EXTEND ->
                List.of(
                        command.verb() == Verb.BEGIN
                                ? new NftChange.FlushSet(family, set)
                                : new NftChange.DeleteElements(family, set, lease),
                        new NftChange.AddTimer(family, set, lease.getFirst(), longestLeaseMillis, command.millis()),
                        new NftChange.DeleteElements(family, FenceTable.PERMITS, permit));
            case GUARD, GRANT, FENCE -> NftChange.adding(family, set, subjects);
            case UNGUARD, REVOKE -> NftChange.deleting(family, set, subjects);
        };
    }
}
