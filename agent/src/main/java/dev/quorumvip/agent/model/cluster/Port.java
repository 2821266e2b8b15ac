package dev.quorumvip.agent.model.cluster;

import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A port of a transport protocol, written as in {@code 443/TCP}. */
public record Port(int number, Transport transport) implements Comparable<Port> {
    private static final int HIGHEST = 65_535;
    private static final Pattern FORM = Pattern.compile("0*([1-9][0-9]{0,4})(?: */ *(TCP|UDP|SCTP))?");
    private static final Comparator<Port> ORDER =
            Comparator.comparingInt(Port::number).thenComparing(Port::transport);

    /** The transport protocols of a Kubernetes Service's ports. */
    public enum Transport {
        TCP(6),
        UDP(17),
        SCTP(132);

        private final int protocol;

        Transport(int protocol) {
            this.protocol = protocol;
        }

        /** Its number in an IP packet. */
        public int protocol() {
            return protocol;
        }
    }

    public Port {
        if (number < 1 || number > HIGHEST) {
            throw new IllegalArgumentException("port " + number + " is not between 1 and " + HIGHEST);
        }
    }

    /**
     * Reads {@code 443/TCP}. Without a protocol it is TCP, as in Kubernetes.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static Port parse(String text) {
        Matcher parts = FORM.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a port; write for example 443/TCP or 53/UDP");
        }
        return new Port(
                Integer.parseInt(parts.group(1)),
                parts.group(2) == null ? Transport.TCP : Transport.valueOf(parts.group(2)));
    }

    @Override
    public int compareTo(Port other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return number + "/" + transport;
    }
}
