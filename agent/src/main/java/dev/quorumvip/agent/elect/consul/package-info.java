/**
 * The part of Consul's HTTP API that an election needs: sessions, checks, and one key.
 *
 * <p>{@link dev.quorumvip.agent.elect.consul.ConsulClient} has a method for each request. It sends them through
 * {@link dev.quorumvip.agent.elect.consul.ConsulPort}. {@link dev.quorumvip.agent.elect.consul.ConsulException} reports why a
 * request failed.
 */
@NullMarked
package dev.quorumvip.agent.elect.consul;

import org.jspecify.annotations.NullMarked;
