/**
 * The command line.
 *
 * <p>{@link dev.quorumvip.agent.cli.QuorumVip} is the entry point, and {@code CommandGroup} lists the commands. Commands that
 * call a running agent share {@code ConnectionOptions} and {@code dev.quorumvip.client}. They format their output with
 * {@code StatusText}, {@code VipText}, {@code MemberText} and {@code EventText}, which have no side effects. Exit codes: 0 for
 * success, 1 if the agent refused the request or was unreachable, 2 for a usage error.
 */
@NullMarked
package dev.quorumvip.agent.cli;

import org.jspecify.annotations.NullMarked;
