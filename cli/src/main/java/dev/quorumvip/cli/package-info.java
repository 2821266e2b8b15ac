/**
 * The command line.
 *
 * <p>{@link dev.quorumvip.cli.QuorumVip} is the entry point, and {@code CommandGroup} lists the commands. Each command or group
 * of commands has a package. They share {@code command}, {@code connection}, {@code logging}, {@code service}, {@code terminal}
 * and {@code text}. Exit codes: 0 for success, 1 if the agent refused the request or was unreachable, 2 for a usage error.
 */
@NullMarked
package dev.quorumvip.cli;

import org.jspecify.annotations.NullMarked;
