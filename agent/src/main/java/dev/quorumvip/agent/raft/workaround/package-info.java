/**
 * Workarounds for bugs in Apache Ratis 3.3.0, listed in {@code docs/internals/RATIS.md}. {@code RatisBugsTest} reproduces each
 * bug. When one of its tests fails with a newer Ratis, the matching workaround can be removed.
 */
@NullMarked
package dev.quorumvip.agent.raft.workaround;

import org.jspecify.annotations.NullMarked;
