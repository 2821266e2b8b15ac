package dev.quorumvip.agent.serving.address;

/** An exception that reports the kernel's rejection of a request. */
public interface KernelRefusal {
    int errno();
}
