/** Which classes of integration tests run at the same time, and in which order. */
@NullMarked
package dev.quorumvip.e2e.schedule;

import org.jspecify.annotations.NullMarked;
