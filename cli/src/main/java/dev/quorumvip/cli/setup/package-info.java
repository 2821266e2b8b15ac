/** The commands that change this machine: {@code init}, {@code join}, {@code members readdress}, {@code reset} and {@code clear}. */
@NullMarked
package dev.quorumvip.cli.setup;

import org.jspecify.annotations.NullMarked;
