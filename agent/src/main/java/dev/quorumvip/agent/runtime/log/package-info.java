/**
 * The interface to the replicated log. Safety does not depend on which node leads or on how recent a state is: a node may wrongly
 * believe that it leads, and any state may be stale.
 */
@NullMarked
package dev.quorumvip.agent.runtime.log;

import org.jspecify.annotations.NullMarked;
