/**
 * The port to the replicated log. Safety does not depend on who leads or on how current a state is: a node may wrongly
 * believe that it leads, and any state may be old.
 */
@NullMarked
package dev.quorumvip.agent.runtime.log;

import org.jspecify.annotations.NullMarked;
