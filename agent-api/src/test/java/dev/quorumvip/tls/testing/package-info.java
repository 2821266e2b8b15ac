/** Test certificates that several modules share. */
@NullMarked
package dev.quorumvip.tls.testing;

import org.jspecify.annotations.NullMarked;
