/** The commands of a service: {@code start}, {@code elect} and {@code reload}. */
@NullMarked
package dev.quorumvip.cli.start;

import org.jspecify.annotations.NullMarked;
