package dev.quorumvip.agent.linux.frames;

import dev.quorumvip.agent.linux.SharedLibrary;
import java.lang.reflect.Field;
import java.util.List;
import java.util.regex.Pattern;
import org.pcap4j.core.PcapHandle;

/**
 * Has pcap4j take libpcap by the name that programs are linked with. By itself it looks for one that only development packages
 * have, and then through all directories of libraries, which takes 20 ms of a start.
 */
final class Libpcap {
    private static final String SETTING = "org.pcap4j.core.pcapLibName";

    /** Debian's, and everybody else's. */
    private static final List<String> NAMES = List.of("libpcap.so.0.8", "libpcap.so.1");

    private static final Pattern BEFORE_1_10 = Pattern.compile("version (0\\.|1\\.\\d(?!\\d))");

    private Libpcap() {}

    /**
     * How long the receiver waits for a frame before it looks whether it should end. Each time costs processor time, but
     * before 1.10 a close has to wait for it: {@code pcap_breakloop} does not wake the receiver.
     *
     * @param version as {@code pcap_lib_version} returns it
     */
    static int readTimeoutMillis(String version) {
        return BEFORE_1_10.matcher(version).find() ? 100 : 10_000;
    }

    /** The handle's packet socket. pcap4j has no method for that, and its own way to change a filter loses frames. */
    static int socketOf(PcapHandle handle) {
        try {
            Field pcap = PcapHandle.class.getDeclaredField("handle");
            pcap.setAccessible(true);
            return SharedLibrary.call(System.getProperty(SETTING, "pcap"), "pcap_fileno", pcap.get(handle));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the field 'handle' in this version of pcap4j", e);
        }
    }

    static void find() {
        if (System.getProperty(SETTING) == null) {
            // Without any, pcap4j searches, and says what is missing.
            NAMES.stream()
                    .filter(SharedLibrary::canBeLoaded)
                    .findFirst()
                    .ifPresent(name -> System.setProperty(SETTING, name));
        }
    }
}
