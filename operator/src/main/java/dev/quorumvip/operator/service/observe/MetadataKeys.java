package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.ServiceAnnotations;
import java.util.Locale;
import java.util.regex.Pattern;

/** The annotations, labels and finalizers of Services and of their VirtualIPs. */
public final class MetadataKeys {
    /** Services with this {@code spec.loadBalancerClass} are ours. */
    public static final String CLASS = "quorumvip.io/vip";

    /** Keeps a Service until its VirtualIP is gone, and with it the addresses are off the wire. */
    public static final String FINALIZER = "quorumvip.io/load-balancer";

    /** On a Service: the addresses that it wants, separated by commas. */
    public static final String ADDRESSES = ServiceAnnotations.ADDRESSES;

    /** On a Service: the pool that it wants an address of. On a VirtualIP, as a label: the pool that it has one of. */
    public static final String POOL = ServiceAnnotations.POOL;

    /** On a Service: the nodes that should hold its address, best first, separated by commas. */
    public static final String PREFERRED_NODES = "quorumvip.io/preferred-nodes";

    /** On a VirtualIP, as a label: the pool of its second address, if that differs from {@link #POOL}. */
    public static final String SECOND_POOL = "quorumvip.io/second-pool";

    /** On a Service, set by the operator: the addresses that it has. Unlike its status, this is restored from a backup. */
    public static final String ASSIGNED = "quorumvip.io/assigned-addresses";

    /** On a shared VirtualIP, set by the operator: the {@code Sharing#terms} of each of its Services. */
    public static final String SHARED_BY = "quorumvip.io/shared-by";

    /** On a Service: the key under which it shares an address with others. */
    public static final String SHARING_KEY = ServiceAnnotations.SHARING_KEY;

    /**
     * On a Service, as a label: {@code true} source-NATs its Pods' traffic to its address. Kubernetes copies a Service's
     * labels to its EndpointSlices.
     */
    public static final String EGRESS = "quorumvip.io/egress";

    private static final Pattern OUR_NAME = Pattern.compile("q[a-z]{3,6}vip|quorum[a-z]{2,3}io");

    private MetadataKeys() {}

    /** Whether a class or a key has our prefix, or a misspelling of it. */
    public static boolean resemblesOurs(String name) {
        String prefix = name.split("/", 2)[0];
        return OUR_NAME.matcher(prefix.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", ""))
                .find();
    }
}
