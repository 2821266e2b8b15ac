/** What the tests of several modules use. */
@NullMarked
package dev.quorumvip.testing;

import org.jspecify.annotations.NullMarked;
