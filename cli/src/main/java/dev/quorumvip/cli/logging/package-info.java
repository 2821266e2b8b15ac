/** Sets up Logback for the commands, the agent and the elector. */
@NullMarked
package dev.quorumvip.cli.logging;

import org.jspecify.annotations.NullMarked;
