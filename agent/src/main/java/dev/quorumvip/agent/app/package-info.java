/** Configuration and wiring of the agent. */
@NullMarked
package dev.quorumvip.agent.app;

import org.jspecify.annotations.NullMarked;
