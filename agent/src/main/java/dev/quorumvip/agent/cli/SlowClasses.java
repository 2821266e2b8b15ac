package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.linux.netlink.ZeroPages;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.raft.LogFill;
import dev.quorumvip.api.Json;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Initialises the classes that take longest on a thread of its own, while another reads the arguments and the configuration.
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
            "dev.quorumvip.agent.linux.Libc",
            // 8: belongs to a provider of cryptography, which the JDK asks for the keys of datagrams.
            "sun.security.util.CurveDB",
            // 30: libpcap.
            "dev.quorumvip.agent.linux.frames.PcapFramePorts",
            "org.pcap4j.core.NativeMappings",
            "org.pcap4j.core.NativeMappings$PcapLibrary");

    /** The commands of the group {@code vip} that need Jackson's mapper. */
    private static final Set<String> SEND_JSON = Set.of("set", "patch", "edit");

    private SlowClasses() {}

    /** For a daily command. Jackson's parser needs BigDecimal, and its mapper takes 60 ms more. */
    static Thread initialiseFor(List<String> words) {
        boolean sends = words.getFirst().equals("apply") || (words.size() > 1 && SEND_JSON.contains(words.get(1)));
        return inBackground(() -> {
            initialise(BigDecimal.class.getName());
            if (sends) {
                initialise(Json.class.getName());
            }
        });
    }

    /** For an agent. */
    static void initialise() {
        inBackground(() -> {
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

    private static Thread inBackground(Runnable work) {
        return Thread.ofPlatform().daemon().name("slow-classes").start(work);
    }

    private static void initialise(String name) {
        try {
            Class.forName(name);
        } catch (ClassNotFoundException | LinkageError e) {
            // Who needs the class fails as well, and can say what for.
        }
    }
}
