package dev.quorumvip.e2e.net;

import java.util.Locale;

/**
 * One machine of the segment, in a namespace of its own with a single interface {@code eth0}.
 *
 * @param number counted from 1
 * @param name {@code n1}, {@code n2}, ...
 * @param port its veth's other end, on the bridge in the hub's namespace
 */
public record Node(int number, String name, NetworkNamespace namespace, String port, String address, NodeMac mac) {
    public static final String INTERFACE = "eth0";

    static Node numbered(int number, String prefix) {
        String name = "n" + number;
        return new Node(
                number,
                name,
                new NetworkNamespace(prefix + "-" + name),
                "port" + number,
                TestNetwork.SUBNET + (10 + number),
                NodeMac.parse(String.format(Locale.ROOT, "02:4d:00:00:00:%02x", 10 + number)));
    }

    /** This node, moved to its own subnet, {@code 10.77.NUMBER.0/24}. */
    Node inOwnSubnet() {
        return new Node(number, name, namespace, port, "10.77." + number + "." + (10 + number), mac);
    }

    /** Its IPv6 address on the segment. */
    public String address6() {
        return subnet6() + (10 + number);
    }

    /** The router's address in its subnet, if the network is routed. */
    public String gateway() {
        return address.substring(0, address.lastIndexOf('.')) + ".1";
    }

    public String gateway6() {
        return subnet6() + "1";
    }

    private String subnet6() {
        return address.startsWith(TestNetwork.SUBNET) ? TestNetwork.SUBNET6 : "fd00:77:" + number + "::";
    }

    @Override
    public String toString() {
        return name;
    }
}
