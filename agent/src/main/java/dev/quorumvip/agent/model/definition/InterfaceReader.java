package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.cluster.PackedAddresses;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipAddressException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the fields of a definition that choose its interfaces. */
final class InterfaceReader {
    static final String PER_ADDRESS = "addressInterfaces";

    private InterfaceReader() {}

    static InterfaceChoice read(ObjectFields fields) {
        boolean bySubnet = fields.flag("interfaceBySubnet").orElse(false);
        Optional<InterfaceChoice> given =
                fields.token("interface").flatMap(text -> namedOrMatching(fields, "interface", text));
        fields.check(
                !bySubnet || !fields.has("interface"),
                "interfaceBySubnet",
                "set either 'interface' or 'interfaceBySubnet', not both");
        InterfaceChoice others =
                bySubnet ? new InterfaceChoice.BySubnet() : given.orElse(new InterfaceChoice.NodeDefault());
        return others.except(perAddress(fields));
    }

    /** Checks that the choice names only these addresses, and fits in a datagram beside them. */
    static void check(ObjectFields fields, InterfaceChoice choice, List<VipAddress> addresses) {
        if (!(choice instanceof InterfaceChoice.PerAddress each)) {
            return;
        }
        Set<String> known =
                addresses.stream().map(address -> IpText.of(address.ip())).collect(Collectors.toSet());
        for (String ip : each.texts().keySet()) {
            fields.check(
                    known.contains(ip),
                    PER_ADDRESS + "." + ip,
                    ip + " is not one of the virtual IP's addresses: correct or remove this entry");
        }
        fields.check(
                PackedAddresses.pack(addresses).length + each.bytes(addresses.size()) <= PackedAddresses.MOST_BYTES,
                PER_ADDRESS,
                "the addresses and their interfaces do not fit in one datagram between agents. Use"
                        + " 'interfaceBySubnet', or split them between two virtual IPs");
    }

    private static Map<InetAddress, InterfaceChoice> perAddress(ObjectFields fields) {
        Map<InetAddress, InterfaceChoice> own = new HashMap<>();
        fields.textMap(PER_ADDRESS, DefinitionReader.MOST_ADDRESSES).forEach((key, text) -> {
            String field = PER_ADDRESS + "." + ObjectFields.shown(key);
            Optional<InetAddress> ip = fields.understood(field, ProblemReason.INVALID_VALUE, key, InterfaceReader::ip);
            Optional<InterfaceChoice> choice = namedOrMatching(fields, field, ScalarText.trim(text));
            if (ip.isPresent() && choice.isPresent()) {
                fields.check(own.put(ip.get(), choice.get()) == null, field, "this address is given twice");
            }
        });
        return own;
    }

    /** An address may be repeated as it stands in {@code addresses}, with its prefix. */
    private static InetAddress ip(String key) {
        try {
            return VipAddressText.parse(key, new InterfaceChoice.NodeDefault(), Subnets.NONE)
                    .ip();
        } catch (VipAddressException e) {
            throw new IllegalArgumentException(
                    "each key must be an address, as in {192.0.2.5: eth1}: " + e.getMessage(), e);
        }
    }

    private static Optional<InterfaceChoice> namedOrMatching(ObjectFields fields, String field, String text) {
        if (InterfaceName.isOne(text) || InterfaceName.isPattern(text)) {
            return Optional.of(InterfaceChoice.of(text));
        }
        fields.problem(
                field,
                ProblemReason.INVALID_INTERFACE,
                "the interface must be a Linux interface name of 1 to 15 characters, without '/', ':' or spaces."
                        + " The wildcards '*' and '?' are allowed");
        return Optional.empty();
    }
}
