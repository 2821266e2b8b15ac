/** Completes user-supplied addresses, using this machine's interfaces and resolver. */
@NullMarked
package dev.quorumvip.agent.linux.host;

import org.jspecify.annotations.NullMarked;
