package dev.quorumvip.agent.serving.layer2.announcement;

/** Gets the frames that arrive at a {@link FramePort}. It is called on the port's own thread, and must not block it. */
public interface FrameListener {
    /**
     * An ARP or IPv6 neighbour discovery frame has arrived from another machine.
     *
     * @param frame the whole Ethernet frame, not yet validated. The listener may keep the array
     */
    default void onFrame(byte[] frame) {}

    /** The same, from an {@link Announcer}, which knows the interface. */
    default void onFrame(int interfaceIndex, byte[] frame) {
        onFrame(frame);
    }

    /** The port has failed and receives nothing more. The listener should close it. Not called after a close. */
    default void onFailure(FramePortException failure) {}
}
