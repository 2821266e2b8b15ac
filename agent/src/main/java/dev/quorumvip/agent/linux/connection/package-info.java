/** Lists and resets TCP connections with sock_diag, conntrack and raw sockets. */
@NullMarked
package dev.quorumvip.agent.linux.connection;

import org.jspecify.annotations.NullMarked;
