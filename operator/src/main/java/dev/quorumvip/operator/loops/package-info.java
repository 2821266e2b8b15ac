/** The operator's background threads, and their liveness. */
@NullMarked
package dev.quorumvip.operator.loops;

import org.jspecify.annotations.NullMarked;
