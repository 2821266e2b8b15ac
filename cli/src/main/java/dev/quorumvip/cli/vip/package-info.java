/** {@code quorumvip vip}, {@code quorumvip apply} and {@code quorumvip rebalance}. */
@NullMarked
package dev.quorumvip.cli.vip;

import org.jspecify.annotations.NullMarked;
