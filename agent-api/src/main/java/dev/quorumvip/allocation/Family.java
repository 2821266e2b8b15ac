package dev.quorumvip.allocation;

import java.util.List;

/** IPv4 or IPv6. */
public enum Family {
    IPV4("IPv4", 32),
    IPV6("IPv6", 128);

    private final String text;
    private final int bits;

    Family(String text, int bits) {
        this.text = text;
        this.bits = bits;
    }

    /** The families in a Service's {@code spec.ipFamilies}. */
    public static List<Family> ofService(List<String> names) {
        return names.isEmpty()
                ? List.of(IPV4)
                : names.stream()
                        .map(name -> name.equals(IPV6.text) ? IPV6 : IPV4)
                        .toList();
    }

    /** How many bits an address has. */
    int bits() {
        return bits;
    }

    /** As Kubernetes spells it. */
    @Override
    public String toString() {
        return text;
    }
}
