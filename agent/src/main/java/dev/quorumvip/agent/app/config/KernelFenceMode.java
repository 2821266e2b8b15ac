package dev.quorumvip.agent.app.config;

/** What to do about the fence that keeps lease deadlines in the kernel, to the millisecond. */
public enum KernelFenceMode {
    /** Arm it. Until that succeeds, hold no VIPs. */
    AUTO,

    /** Do not start without it. */
    REQUIRED,

    /** Do without it: the address's lifetime, in whole seconds, is the kernel's only fence. */
    OFF
}
