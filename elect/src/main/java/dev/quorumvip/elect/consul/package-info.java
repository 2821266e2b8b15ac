/**
 * The part of Consul's HTTP API that an election needs: sessions, checks, and one key.
 *
 * <p>{@link dev.quorumvip.elect.consul.ConsulClient} has a method for each request. It sends them through
 * {@link dev.quorumvip.elect.consul.ConsulPort}. {@link dev.quorumvip.elect.consul.ConsulException} reports why a
 * request failed.
 */
@NullMarked
package dev.quorumvip.elect.consul;

import org.jspecify.annotations.NullMarked;
