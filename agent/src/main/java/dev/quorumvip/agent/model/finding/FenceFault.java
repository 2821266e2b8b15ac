package dev.quorumvip.agent.model.finding;

/** Why the agent's commands do not reach the kernel fence as packets. */
public enum FenceFault {
    LOOPBACK_DOWN,
    LOOPBACK_WITHOUT_ARP,
    /** No interface has IPv6. */
    IPV6_DISABLED,
    /** No flag or sysctl explains it. */
    FILTERED
}
