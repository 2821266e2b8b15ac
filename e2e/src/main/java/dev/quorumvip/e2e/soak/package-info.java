/** {@code bin/soak}, a long run of seeded random faults. Start at {@link dev.quorumvip.e2e.soak.Soak}. */
@NullMarked
package dev.quorumvip.e2e.soak;

import org.jspecify.annotations.NullMarked;
