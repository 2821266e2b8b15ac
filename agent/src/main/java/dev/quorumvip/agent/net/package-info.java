/** Network endpoints of the agent besides Raft: datagrams and REST. */
@NullMarked
package dev.quorumvip.agent.net;

import org.jspecify.annotations.NullMarked;
