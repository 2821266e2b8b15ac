package dev.quorumvip.agent.model.check;

import java.util.List;

/**
 * Passes if a program ends with status 0 in time. The program is started without a shell and gets exactly the given
 * arguments.
 *
 * @param command the program's absolute path, then its arguments
 */
public record ExecCheck(String name, List<String> command, CheckTiming timing) implements HealthCheck {
    public ExecCheck {
        command = List.copyOf(command);
    }
}
