/** Generates shell completions and man pages from the same declarations as the help text. */
@NullMarked
package dev.quorumvip.agent.cli.completion;

import org.jspecify.annotations.NullMarked;
