/** Generates shell completions and man pages from the same declarations as the help text. */
@NullMarked
package dev.quorumvip.cli.completion;

import org.jspecify.annotations.NullMarked;
