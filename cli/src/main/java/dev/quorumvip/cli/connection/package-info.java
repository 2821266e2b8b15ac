/** Calls a running agent: the options that find it, polling, and the text of its responses. */
@NullMarked
package dev.quorumvip.cli.connection;

import org.jspecify.annotations.NullMarked;
