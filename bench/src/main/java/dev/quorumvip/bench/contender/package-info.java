/** The systems that are benchmarked. Each implements {@link dev.quorumvip.bench.contender.Contender}. */
@NullMarked
package dev.quorumvip.bench.contender;

import org.jspecify.annotations.NullMarked;
