/**
 * Work-arounds for bugs of Apache Ratis 3.3.0. {@code docs/internals/RATIS.md} lists them. {@code RatisBugsTest} shows each bug:
 * when such a test fails with a newer Ratis, its work-around can go.
 */
@NullMarked
package dev.quorumvip.agent.raft.workaround;

import org.jspecify.annotations.NullMarked;
