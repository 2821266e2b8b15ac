/** The user's terminal: prompts, the editor, and the screen of {@code --watch}. */
@NullMarked
package dev.quorumvip.cli.terminal;

import org.jspecify.annotations.NullMarked;
