package dev.quorumvip.operator.service;

import dev.quorumvip.operator.allocation.Refusal;

/** The next steps that a Service's warnings about its allocation recommend. */
final class Advice {
    static final String NOT_SHARED =
            "Change this Service to match, or remove its allow-shared-ip annotation to get a separate address";

    static final String CONFLICT =
            "Remove the address from that machine, or request another one with the annotation " + Marks.ADDRESSES;

    private static final String REQUEST = "the annotation " + Marks.ADDRESSES + " or spec.loadBalancerIP";

    private Advice() {}

    static String of(Refusal why, String vip) {
        return switch (why) {
            case NO_POOL -> "Create a VirtualIPPool, or request one with the annotation " + Marks.POOL;
            case NO_SUCH_POOL -> "Create that pool, or correct the annotation " + Marks.POOL;
            case POOL_NOT_ALLOWED ->
                "Change the pool's serviceNamespaces or serviceSelector, or remove the Service's request";
            case INVALID_WISH -> "Correct " + REQUEST;
            case OUTSIDE_POOLS -> "Add the address to a pool, or correct " + REQUEST;
            case ADDRESS_TAKEN -> "Free that address, or change " + REQUEST;
            case EXCHANGING -> "No action is needed";
            case NO_ADDRESS_LEFT -> "Add addresses to a pool, or delete a Service that has one";
            case KEPT ->
                "Correct the pool, or renumber the Service: set the annotation " + Marks.ADDRESSES + " or " + Marks.POOL
                        + ", or run 'kubectl delete vip " + vip + "' to get the next free address";
        };
    }
}
