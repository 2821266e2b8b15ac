package dev.quorumvip.operator.runtime;

/** Lists of Kubernetes objects are read in pages, because a large cluster's would not fit into the heap. */
public final class Paging {
    /** Objects in a page. A parsed Node with 50 images and its managed fields takes up to 100 KB. */
    public static final long SIZE = 100;

    private Paging() {}
}
