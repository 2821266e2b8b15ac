/**
 * Per-node state that is not in the log. {@link Reporter} sends this node's reports, {@link NodeTable} stores the reports of all
 * nodes, and {@link ReportKind} defines when a report is repeated and when it expires.
 */
@NullMarked
package dev.quorumvip.agent.quorum.nodes;

import org.jspecify.annotations.NullMarked;
