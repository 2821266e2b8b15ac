package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.consensus.LogFill;
import dev.quorumvip.agent.netlink.ZeroPages;
import dev.quorumvip.agent.state.LogCodec;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * Initialises the classes that take longest when an agent starts, on a thread of its own, while another sets up logging
 * and reads the configuration.
 */
final class SlowClasses {
    /**
     * In the order in which the agent needs them, and with the milliseconds that each takes. None of them may need a
     * class that another thread initialises meanwhile and that needs this one: both would wait for ever.
     */
    static final List<String> NAMES = List.of(
            // 15: Duration multiplies and divides with it.
            "java.math.BigDecimal",
            // 35: JNA, and the C library.
            "dev.quorumvip.agent.netlink.Libc",
            // 8: belongs to a provider of cryptography, which the JDK asks for the keys of datagrams.
            "sun.security.util.CurveDB",
            // 30: libpcap.
            "dev.quorumvip.agent.frames.PcapFramePorts",
            "org.pcap4j.core.NativeMappings",
            "org.pcap4j.core.NativeMappings$PcapLibrary");

    private SlowClasses() {}

    static void initialise() {
        Thread.ofPlatform().daemon().name("slow-classes").start(() -> {
            NAMES.forEach(SlowClasses::initialise);
            // 13: Ratis fills this buffer byte by byte.
            LogFill.buffer().ifPresent(ZeroPages::release);
            // 25: the JDK's HTTP server writes the names of day, month and zone into each answer.
            var unused = DateTimeFormatter.ofPattern("EEE MMM zzz", Locale.US)
                    .withZone(ZoneId.of("GMT"))
                    .format(Instant.EPOCH);
            // 25: the first entries of the log.
            LogCodec.prepare();
        });
    }

    private static void initialise(String name) {
        try {
            Class.forName(name);
        } catch (ClassNotFoundException | LinkageError e) {
            // Who needs the class fails as well, and can say what for.
        }
    }
}
