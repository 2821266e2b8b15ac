/**
 * Implements the kernel fence with nf_tables ({@link dev.quorumvip.agent.linux.nftables.NftFence}). Uses a raw nfnetlink socket,
 * so no external binary is required.
 */
@NullMarked
package dev.quorumvip.agent.linux.nftables;

import org.jspecify.annotations.NullMarked;
