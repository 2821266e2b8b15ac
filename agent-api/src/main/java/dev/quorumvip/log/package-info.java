/** What the logs of the agent and the operator have in common. Not a part of the client's interface. */
@NullMarked
package dev.quorumvip.log;

import org.jspecify.annotations.NullMarked;
