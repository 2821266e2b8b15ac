/**
 * Hooks: programs that a machine runs when it gets or loses a virtual IP. {@link dev.quorumvip.agent.serving.hook.HookWatch}
 * finds the changes, and {@link dev.quorumvip.agent.serving.hook.HookRunner} runs the programs in the background.
 */
@NullMarked
package dev.quorumvip.agent.serving.hook;

import org.jspecify.annotations.NullMarked;
