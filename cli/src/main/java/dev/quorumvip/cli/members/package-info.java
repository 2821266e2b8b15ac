/** {@code quorumvip members} and {@code quorumvip node}. */
@NullMarked
package dev.quorumvip.cli.members;

import org.jspecify.annotations.NullMarked;
