package dev.quorumvip.cli.loadbalancer;

import java.util.List;

/**
 * Another load balancer's configuration as pools.
 *
 * @param notes what has no counterpart, and what to do about it
 */
record Conversion(List<PoolDraft> pools, List<String> notes) {}
