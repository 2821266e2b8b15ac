/** Test utilities that several modules share. */
@NullMarked
package dev.quorumvip.testing;

import org.jspecify.annotations.NullMarked;
