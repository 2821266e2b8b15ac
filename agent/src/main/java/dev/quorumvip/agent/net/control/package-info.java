/** Executes REST requests: reads the status from the event loop or the leader, and proposes changes to the log. */
@NullMarked
package dev.quorumvip.agent.net.control;

import org.jspecify.annotations.NullMarked;
