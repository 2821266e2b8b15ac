/** How long to wait before another attempt. */
@NullMarked
package dev.quorumvip.retry;

import org.jspecify.annotations.NullMarked;
