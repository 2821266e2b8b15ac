/** Measures how long clients wait on open connections after a VIP has moved. */
@NullMarked
package dev.quorumvip.bench.connections;

import org.jspecify.annotations.NullMarked;
