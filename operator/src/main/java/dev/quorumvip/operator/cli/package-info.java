/** The command {@code quorumvip-operator}: the operator itself, and the subcommands of the containers beside an agent. */
@NullMarked
package dev.quorumvip.operator.cli;

import org.jspecify.annotations.NullMarked;
