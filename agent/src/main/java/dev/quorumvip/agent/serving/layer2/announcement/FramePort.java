package dev.quorumvip.agent.serving.layer2.announcement;

/** Sends and receives Ethernet frames on one network interface. Safe for use by several threads. */
public interface FramePort extends AutoCloseable {
    /**
     * Gives a frame with its Ethernet header to the driver, and does not wait until it is sent.
     *
     * @throws FramePortException if the interface is down or gone, or the port is closed
     */
    void send(byte[] frame) throws FramePortException;

    /**
     * From now on the port may drop frames that are not of this interest. A new port drops none.
     *
     * @throws FramePortException if it may go on dropping frames that are needed now. Close it then
     */
    default void listenFor(Interest interest) throws FramePortException {}

    /**
     * Stops receiving. Waits up to a second if a frame is being delivered. It may be called more than once.
     */
    @Override
    void close();
}
