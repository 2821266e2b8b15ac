package dev.quorumvip.agent.serving.layer2.announcement;

/** Opens {@link FramePort}s. That takes tens of milliseconds, so open them early and keep them. */
public interface FramePorts {
    /**
     * Opens an interface. From then on {@code listener} gets the ARP and IPv6 neighbour discovery frames that arrive on
     * it.
     *
     * @throws FramePortException if it cannot be opened, with the reason
     */
    FramePort open(String interfaceName, FrameListener listener) throws FramePortException;
}
