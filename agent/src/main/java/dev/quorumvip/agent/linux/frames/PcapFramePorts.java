package dev.quorumvip.agent.linux.frames;

import dev.quorumvip.agent.runtime.StandIn;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException.Reason;
import dev.quorumvip.agent.serving.layer2.announcement.FramePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.pcap4j.core.BpfProgram.BpfCompileMode;
import org.pcap4j.core.NotOpenException;
import org.pcap4j.core.PcapHandle;
import org.pcap4j.core.PcapHandle.PcapDirection;
import org.pcap4j.core.PcapNativeException;
import org.pcap4j.core.PcapNetworkInterface.PromiscuousMode;
import org.pcap4j.core.Pcaps;
import org.pcap4j.packet.namednumber.DataLinkType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens interfaces of the calling thread's network namespace by libpcap. Needs CAP_NET_RAW and libpcap 0.8 or newer.
 */
public final class PcapFramePorts implements FramePorts {
    private static final Logger log = LoggerFactory.getLogger(PcapFramePorts.class);

    // Of ICMPv6 (RFC 4443 §2.1) the neighbour solicitations and advertisements (RFC 4861 §4.3, §4.4). One behind
    // another
    // header does not come through: a fragmented one is to be ignored (RFC 6980 §5).
    private static final String FILTER = "arp or (ip6[6] == 58 and (ip6[40] == 135 or ip6[40] == 136))";
    // ARP has 42 octets, 60 with Ethernet's padding; neighbour discovery 86, and what options there may be.
    private static final int SNAPLEN = 256;
    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int PCAP_ERROR = -1; // pcap/pcap.h, as the next three
    private static final int PCAP_ERROR_NO_SUCH_DEVICE = -5;
    private static final int PCAP_ERROR_PERM_DENIED = -8;
    private static final int PCAP_ERROR_IFACE_NOT_UP = -9;
    private static final String LOOPBACK = "lo";
    private static final int MINIMUM_LENGTH = 60; // IEEE 802.3, without the check sequence
    private static final int ETHERTYPE_AT = 12;
    private static final int LOCAL_EXPERIMENTAL = 0x88b5; // IEEE 802, Local Experimental EtherType 1
    // proc_pid_net(5): the interfaces of this thread's network namespace. The JDK lists only those with an address.
    private static final Path INTERFACES = Path.of("/proc/thread-self/net/dev");

    static {
        Libpcap.find();
    }

    @Override
    public FramePort open(String interfaceName, FrameListener listener) throws FramePortException {
        try (var _ = StandIn.during()) {
            PcapFramePort port = new PcapFramePort(interfaceName, activate(interfaceName), listener);
            port.start();
            return port;
        }
    }

    /**
     * Loads the classes that the first announcement needs: sends one frame to this machine itself, on its loopback.
     *
     * @throws FramePortException if no interface could be opened either, with the reason
     */
    public void warmUp() throws FramePortException {
        try (FramePort port = open(LOOPBACK, new FrameListener() {})) {
            port.send(warmUpFrame());
        } catch (FramePortException e) {
            if (e.reason() != Reason.LINK_DOWN) {
                throw e;
            }
            // All but the way of a frame is loaded by now, and no network works without its loopback for long.
            log.atDebug().setCause(e).addKeyValue("interface", LOOPBACK).log("no warm-up frame was sent");
        }
    }

    /** A frame that means nothing to anybody: no addresses, no content, an EtherType for experiments. */
    static byte[] warmUpFrame() {
        return ByteBuffer.allocate(MINIMUM_LENGTH)
                .putShort(ETHERTYPE_AT, (short) LOCAL_EXPERIMENTAL)
                .array();
    }

    private static PcapHandle activate(String interfaceName) throws FramePortException {
        // libpcap looks at the name only after it has allocated what pcap4j then does not free.
        requireInterface(interfaceName);
        try {
            PcapHandle handle = new PcapHandle.Builder(interfaceName)
                    .snaplen(SNAPLEN)
                    .promiscuousMode(PromiscuousMode.NONPROMISCUOUS)
                    .immediateMode(true)
                    .timeoutMillis(Libpcap.readTimeoutMillis(Pcaps.libVersion()))
                    .bufferSize(BUFFER_BYTES)
                    .direction(PcapDirection.IN)
                    .build();
            try {
                requireEthernet(interfaceName, handle);
                handle.setFilter(FILTER, BpfCompileMode.OPTIMIZE);
                return handle;
            } catch (PcapNativeException | NotOpenException | FramePortException e) {
                handle.close();
                throw e;
            }
        } catch (PcapNativeException e) {
            throw refused(interfaceName, e);
        } catch (NotOpenException e) {
            throw new FramePortException(
                    Reason.FAILED, interfaceName, "the capture handle was closed while it was being opened", e);
        } catch (LinkageError e) {
            throw new FramePortException(
                    Reason.LIBPCAP_MISSING,
                    interfaceName,
                    "libpcap cannot be loaded. Install the package libpcap0.8 (Debian, Ubuntu) or libpcap "
                            + "(Fedora, RHEL)",
                    e);
        }
    }

    private static void requireInterface(String interfaceName) throws FramePortException {
        try (Stream<String> lines = Files.lines(INTERFACES)) {
            if (lines.noneMatch(line -> line.strip().startsWith(interfaceName + ":"))) {
                throw new FramePortException(Reason.NO_SUCH_INTERFACE, interfaceName, "no such interface", null);
            }
        } catch (FramePortException e) {
            throw e;
        } catch (IOException | UncheckedIOException e) {
            log.atDebug()
                    .setCause(e)
                    .addKeyValue("interface", interfaceName)
                    .log("cannot list the interfaces: libpcap will look up the interface");
        }
    }

    private static void requireEthernet(String interfaceName, PcapHandle handle) throws FramePortException {
        if (!handle.getDlt().equals(DataLinkType.EN10MB)) {
            throw new FramePortException(
                    Reason.NOT_ETHERNET,
                    interfaceName,
                    "the link type is " + handle.getDlt().name() + ", not Ethernet",
                    null);
        }
    }

    private static FramePortException refused(String interfaceName, PcapNativeException e) {
        int code = e.getReturnCode() == null ? PCAP_ERROR : e.getReturnCode();
        return switch (code) {
            case PCAP_ERROR_PERM_DENIED ->
                new FramePortException(
                        Reason.NO_CAPABILITY,
                        interfaceName,
                        "this process lacks CAP_NET_RAW, which is needed to send and receive Ethernet frames",
                        e);
            case PCAP_ERROR_NO_SUCH_DEVICE ->
                new FramePortException(Reason.NO_SUCH_INTERFACE, interfaceName, "no such interface", e);
            case PCAP_ERROR_IFACE_NOT_UP ->
                new FramePortException(Reason.LINK_DOWN, interfaceName, "the interface is down", e);
            default ->
                new FramePortException(
                        Reason.FAILED, interfaceName, "the interface could not be opened: " + e.getMessage(), e);
        };
    }
}
