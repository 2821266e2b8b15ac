package dev.quorumvip.operator.service;

import java.util.List;

/** Names that are on Services and on their VirtualIPs. */
public final class Marks {
    /** Services with this {@code spec.loadBalancerClass} are ours. */
    public static final String CLASS = "quorumvip.io/vip";

    /** Keeps a Service until its VirtualIP is gone, and with it the addresses are off the wire. */
    public static final String FINALIZER = "quorumvip.io/load-balancer";

    /** On a Service: the addresses that it wants, separated by commas. */
    public static final String ADDRESSES = "quorumvip.io/addresses";

    /** On a Service: the pool that it wants an address of. On a VirtualIP, as a label: the pool that it has one of. */
    public static final String POOL = "quorumvip.io/pool";

    /** On a VirtualIP, as a label: the pool of its second address, if that differs from {@link #POOL}. */
    static final String SECOND_POOL = "quorumvip.io/second-pool";

    /** On a Service, set by the operator: the addresses that it has. Unlike its status, this is restored from a backup. */
    static final String ASSIGNED = "quorumvip.io/assigned-addresses";

    /** On a shared VirtualIP, set by the operator: the {@link Sharing#terms} of each of its Services. */
    static final String SHARED_BY = "quorumvip.io/shared-by";

    /** The addresses on Services that come from MetalLB or kube-vip. */
    static final List<String> ADDRESSES_ELSEWHERE =
            List.of("metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs", "kube-vip.io/loadbalancerIPs");

    /** The pool, ours and MetalLB's. */
    static final List<String> POOL_ANYWHERE =
            List.of(POOL, "metallb.io/address-pool", "metallb.universe.tf/address-pool");

    /** On Services of one namespace: those that name the same key have one address, if their ports differ. */
    static final List<String> SHARED = List.of(
            "quorumvip.io/allow-shared-ip", "metallb.io/allow-shared-ip", "metallb.universe.tf/allow-shared-ip");

    /**
     * On a Service, as a label: {@code true} has its Pods leave with its address as their source. Kubernetes copies a Service's
     * labels to its EndpointSlices.
     */
    public static final String EGRESS = "quorumvip.io/egress";

    private Marks() {}
}
