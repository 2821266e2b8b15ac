/** Formats failures for the log. */
@NullMarked
package dev.quorumvip.operator.failures;

import org.jspecify.annotations.NullMarked;
