/** {@code quorumvip recover}. */
@NullMarked
package dev.quorumvip.cli.recover;

import org.jspecify.annotations.NullMarked;
