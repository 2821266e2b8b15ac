/**
 * Leader election among the operator's replicas. {@link dev.quorumvip.operator.leadership.Leadership} holds the Lease,
 * and runs a {@link dev.quorumvip.operator.leadership.Term} while this replica leads.
 */
@NullMarked
package dev.quorumvip.operator.leadership;

import org.jspecify.annotations.NullMarked;
