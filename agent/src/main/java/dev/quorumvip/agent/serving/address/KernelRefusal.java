package dev.quorumvip.agent.serving.address;

/** An exception with which the kernel has refused a request. */
public interface KernelRefusal {
    int errno();
}
