package dev.quorumvip.agent.serving.hook;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The programs that this machine runs when the state of a virtual IP changes here.
 *
 * @param programs with their arguments, by the state that they are run for
 * @param always a program for every state, which runs after the state's own program; empty for none
 * @param timeout the time after which each program is killed
 */
public record Hook(Map<HookState, List<String>> programs, List<String> always, Duration timeout) {
    /** Long enough to start or stop a service. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    public Hook {
        programs = Map.copyOf(programs);
        always = List.copyOf(always);
    }

    /** The programs' files, each once. */
    public Set<Path> files() {
        return Stream.concat(programs.values().stream(), Stream.of(always))
                .filter(command -> !command.isEmpty())
                .map(command -> Path.of(command.getFirst()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The program for this state. If there is none for a fault or a stop, the one for {@code BACKUP} runs instead,
     * unless it has already run since this machine had the virtual IP.
     *
     * @param told the state that was last passed to the programs; empty at the agent's start
     */
    Optional<List<String>> programFor(HookState state, Optional<HookState> told) {
        boolean newlyGone = told.isEmpty() || told.get() == HookState.MASTER;
        List<String> own = programs.get(state);
        return own == null && state != HookState.MASTER && newlyGone
                ? Optional.ofNullable(programs.get(HookState.BACKUP))
                : Optional.ofNullable(own);
    }
}
