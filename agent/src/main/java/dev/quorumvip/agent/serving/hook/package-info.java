/**
 * Hooks: programs that a machine runs when it acquires or loses a virtual IP. {@link dev.quorumvip.agent.serving.hook.HookWatch}
 * detects the changes, and {@link dev.quorumvip.agent.serving.hook.HookRunner} runs the programs in the background.
 */
@NullMarked
package dev.quorumvip.agent.serving.hook;

import org.jspecify.annotations.NullMarked;
