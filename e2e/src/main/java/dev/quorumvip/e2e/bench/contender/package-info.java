/** The systems that are benchmarked. Each implements {@link dev.quorumvip.e2e.bench.contender.Contender}. */
@NullMarked
package dev.quorumvip.e2e.bench.contender;

import org.jspecify.annotations.NullMarked;
