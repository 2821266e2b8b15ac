package dev.quorumvip.agent.simulation;

/** A rule of 0.4.0 about machines whose kernel half works. {@link KernelTrial} has to notice each one. */
enum KernelSabotage {
    NONE,

    /** A standby's gates are assumed to work. */
    GATES_ARE_NOT_REHEARSED,

    /** A standby's address table is assumed to work. */
    ADDRESSES_ARE_NOT_REHEARSED,

    /** A standby is assumed to be able to announce. */
    FRAMES_ARE_NOT_REHEARSED,

    /** The agent waits until the interface's queue has room for a frame. */
    SENDING_WAITS,

    /** No lease runs in the kernel while one address family ignores commands, and the holder keeps its grants. */
    FAMILIES_FAIL_TOGETHER
}
