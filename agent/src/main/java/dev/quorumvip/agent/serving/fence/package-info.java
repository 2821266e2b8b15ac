/**
 * Fences take an address out of service when the agent cannot. The largest delay of each layer is known, and the
 * voters' promises are as long as the slowest layer needs. So a slower fence makes failover slower but never unsafe.
 */
@NullMarked
package dev.quorumvip.agent.serving.fence;

import org.jspecify.annotations.NullMarked;
