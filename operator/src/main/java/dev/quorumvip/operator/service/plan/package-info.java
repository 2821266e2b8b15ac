/** Decides what to do for each Service, without side effects. Start at {@link dev.quorumvip.operator.service.plan.ServicePlanner}. */
@NullMarked
package dev.quorumvip.operator.service.plan;

import org.jspecify.annotations.NullMarked;
