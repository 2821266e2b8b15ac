/**
 * What is known about each node besides the log. {@link Reporter} sends this node's reports, {@link NodeTable} stores those of all
 * nodes, and {@link ReportKind} has the rule for repetition and age.
 */
@NullMarked
package dev.quorumvip.agent.quorum.nodes;

import org.jspecify.annotations.NullMarked;
