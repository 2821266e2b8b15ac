package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Refusal;
import dev.quorumvip.operator.service.observe.MetadataKeys;

/**
 * The next steps that a Service's warnings recommend. The reader may be the administrator of one namespace, so the advice says
 * which steps need a cluster administrator.
 */
final class AllocationAdvice {
    /** Precedes a step that needs rights outside the Service's namespace. */
    static final String ASK = "ask a cluster administrator to ";

    static final String NOT_SHARED = "Change this Service to match, or remove its allow-shared-ip annotation and its"
            + " request for this address to get a separate one";

    static final String ACROSS_NAMESPACES = "Request another address with the annotation " + MetadataKeys.ADDRESSES
            + ", or " + ASK + "set shareAcrossNamespaces on the VirtualIPPool, and to let this Service use the pool";

    static final String CONFLICT = "Remove the address from that machine, or request another one with the annotation "
            + MetadataKeys.ADDRESSES;

    static final String REGAIN = "To get it back, request it with the annotation " + MetadataKeys.ADDRESSES
            + ". If that is refused, the Event says why";

    private static final String REQUEST = "the annotation " + MetadataKeys.ADDRESSES + " or spec.loadBalancerIP";

    private AllocationAdvice() {}

    static String of(Refusal why, String vip) {
        return switch (why) {
            case NO_POOL -> "Request a pool with the annotation " + MetadataKeys.POOL + ", or " + ASK + "create one";
            case NO_SUCH_POOL ->
                "Set the annotation " + MetadataKeys.POOL + " to another pool, or " + ASK + "create this one";
            case POOL_NOT_ALLOWED -> "Remove the Service's request, or " + ASK + "let this Service use the pool";
            case INVALID_WISH -> "Correct " + REQUEST;
            case OUTSIDE_POOLS -> "Correct " + REQUEST + ", or " + ASK + "add the address to a pool";
            case ADDRESS_TAKEN ->
                "Change " + REQUEST + ". To share the address with another Service, give both the same annotation "
                        + MetadataKeys.SHARING_KEY + ", different ports, and the same load balancer class";
            case EXCHANGING, SUBNETS_UNKNOWN -> "No action is needed";
            case NO_ADDRESS_LEFT -> "Delete a Service that has an address, or " + ASK + "add addresses to a pool";
            case KEPT ->
                "To renumber the Service, set the annotation " + MetadataKeys.ADDRESSES + " or " + MetadataKeys.POOL
                        + ". Or " + ASK + "correct the pool, or to run 'kubectl delete vip " + vip
                        + "' for the next free address";
        };
    }
}
