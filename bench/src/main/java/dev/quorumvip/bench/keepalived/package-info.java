/** Debian's keepalived as a contender: {@link dev.quorumvip.bench.keepalived.Keepalived}. */
@NullMarked
package dev.quorumvip.bench.keepalived;

import org.jspecify.annotations.NullMarked;
