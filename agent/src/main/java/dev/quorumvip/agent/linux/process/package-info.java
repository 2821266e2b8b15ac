/** Processes and threads: running programs, signals, scheduling priorities and readiness notification to systemd. */
@NullMarked
package dev.quorumvip.agent.linux.process;

import org.jspecify.annotations.NullMarked;
