/**
 * {@code quorumvip import metallb} and {@code import kube-vip}. {@code MetalLb} and {@code KubeVip} convert the other load balancer's
 * configuration to pools, and {@code Migration} works out what happens to each Service's address.
 */
@NullMarked
package dev.quorumvip.cli.loadbalancer;

import org.jspecify.annotations.NullMarked;
