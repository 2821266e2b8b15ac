/** What all commands are built from: their output, and their failure. */
@NullMarked
package dev.quorumvip.cli.command;

import org.jspecify.annotations.NullMarked;
