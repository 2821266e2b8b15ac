/** Resets the TCP connections to a VIP when it moves, and notifies neighbors that ignore announcements. */
@NullMarked
package dev.quorumvip.agent.serving.connection;

import org.jspecify.annotations.NullMarked;
