/**
 * The types of the REST API, shared by the agent and its clients.
 *
 * <p>Start at {@link dev.quorumvip.api.NodeStatus}, {@link dev.quorumvip.api.VipSpec}, {@link
 * dev.quorumvip.api.ClusterEvent} and {@link dev.quorumvip.api.Problem}. The records {@code Dqlite*} have the format of
 * dqlite-vip's API. Property names are camelCase, times are ISO 8601 in UTC, and measured durations are whole milliseconds.
 * Clients must ignore unknown properties. {@link dev.quorumvip.api.Json} reads and writes the records.
 *
 * <p>The OpenAPI document is generated from the records, their Javadoc and {@link dev.quorumvip.api.Schema}. Write that
 * Javadoc for users of REST: a field that is "omitted" in JSON is null in Java.
 */
@NullMarked
package dev.quorumvip.api;

import org.jspecify.annotations.NullMarked;
