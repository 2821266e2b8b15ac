/** Completes addresses that users write, from this machine's interfaces and its resolver. */
@NullMarked
package dev.quorumvip.agent.linux.host;

import org.jspecify.annotations.NullMarked;
