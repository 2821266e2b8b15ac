/** {@code bin/demo}, the README's demo. Start at {@link dev.quorumvip.e2e.demo.Demo}. */
@NullMarked
package dev.quorumvip.e2e.demo;

import org.jspecify.annotations.NullMarked;
