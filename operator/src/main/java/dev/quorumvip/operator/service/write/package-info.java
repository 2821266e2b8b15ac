/** Executes a plan on the API server. Start at {@link dev.quorumvip.operator.service.write.PlanRunner}. */
@NullMarked
package dev.quorumvip.operator.service.write;

import org.jspecify.annotations.NullMarked;
