/**
 * Fences take an address out of service when the agent cannot. Each layer has a known maximum delay, and the voters' promises
 * cover the slowest layer. A slower fence therefore makes failover slower, but never unsafe.
 */
@NullMarked
package dev.quorumvip.agent.serving.fence;

import org.jspecify.annotations.NullMarked;
