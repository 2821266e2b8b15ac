package dev.quorumvip.agent.serving.provider;

import java.time.Duration;
import java.util.List;

/**
 * This machine's provider program.
 *
 * @param command the program and its first arguments
 * @param timeout the time after which one call is killed
 * @param checkInterval the longest time between two checks of an attached VIP
 * @param giveUpAfter how long attaching may keep failing before the VIP is released
 */
public record Provider(List<String> command, Duration timeout, Duration checkInterval, Duration giveUpAfter) {
    public Provider {
        command = List.copyOf(command);
    }
}
