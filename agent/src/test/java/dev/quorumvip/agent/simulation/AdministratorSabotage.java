package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.simulation.AdministratorChecks.OldFactError;
import dev.quorumvip.agent.simulation.RecoveryGrants.GrantWentBackError;

/** The rules of release 0.3.0, each put back at a seam of the {@link AdministeredCluster}. */
enum AdministratorSabotage {
    NONE(0, AssertionError.class),
    /** The voters shrink for every agent that stops. */
    STOP_COUNTS_AS_DRAIN(26, NotInPlaceError.class),
    /** A cluster that was wholly down binds addresses that another machine has. */
    NO_PROBE_AFTER_RESTART(21, TwoHoldersError.class),
    /** A cluster counts as working whenever a majority of its voters answers. */
    ANSWERS_COUNT_AS_QUORUM(193, NotInPlaceError.class),
    /** The table of members does not show whether a quorum confirms it. */
    OLD_ROLES_ARE_NOT_MARKED(8, OldFactError.class),
    /** A patch is written back without a condition. */
    PATCH_HAS_NO_CONDITION(11, LostChangeError.class),
    /** A node that rejoins discards its definitions without naming them. */
    REJOIN_NAMES_NOTHING(75, LostChangeError.class),
    /** A recovered cluster numbers its grants from 1. */
    GRANTS_RESTART(13, GrantWentBackError.class);

    /** A storm that finds it. {@code bin/simulate --administrator --sabotage} prints the first one. */
    final long seed;

    /** The violation that it leads to. */
    final Class<? extends AssertionError> violation;

    AdministratorSabotage(long seed, Class<? extends AssertionError> violation) {
        this.seed = seed;
        this.violation = violation;
    }

    /** The command that an agent with this rule would have proposed. */
    Command proposed(Command command) {
        return switch (command) {
            case Command.Found found
            when this == GRANTS_RESTART ->
                new Command.Found(found.clusterId(), found.founder(), found.name(), found.address());
            case Command.Transaction all
            when this == PATCH_HAS_NO_CONDITION ->
                new Command.Transaction(all.commands().stream()
                        .filter(part -> !(part instanceof Command.ExpectVip))
                        .toList());
            case Command.Limited(Command change, long most) -> new Command.Limited(proposed(change), most);
            default -> command;
        };
    }
}
