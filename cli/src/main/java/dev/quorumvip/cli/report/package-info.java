/** {@code quorumvip bug-report}: one file with what is known about this machine and its cluster, without secrets. */
@NullMarked
package dev.quorumvip.cli.report;

import org.jspecify.annotations.NullMarked;
