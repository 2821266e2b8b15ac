package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the machine's nftables ruleset, which includes that of iptables-nft. Not safe for use by several threads. */
final class Ruleset implements AutoCloseable {
    private final NetfilterRequests kernel;

    record Table(int family, String name) {}

    /** A chain or a set. */
    private record Part(int family, String name) {}

    /** In the network namespace of the calling thread. */
    Ruleset() throws NetlinkException {
        kernel = new NetfilterRequests();
    }

    /** A number that each transaction raises by one, if it changes anything. */
    int generation() throws NetlinkException {
        NetlinkWriter request = NetfilterRequests.single(Nft.NFNL_SUBSYS_NFTABLES, Nft.NFT_MSG_GETGEN, 0);
        return kernel.ask(request, (family, message) -> message.number(Nft.NFTA_GEN_ID)).stream()
                .findFirst()
                .orElse(0);
    }

    /** The tables that are not dormant. */
    List<Table> tables() throws NetlinkException {
        return tablesWithout(Nft.NFT_TABLE_F_DORMANT);
    }

    List<Table> tablesWithout(int flag) throws NetlinkException {
        return kernel.ask(
                dump(Nft.NFT_MSG_GETTABLE, 0),
                (family, table) -> new Table(
                        family,
                        (table.number(Nft.NFTA_TABLE_FLAGS) & flag) == 0 ? table.text(Nft.NFTA_TABLE_NAME) : ""),
                table -> !table.name().isEmpty());
    }

    /** Whether each of the families has a table of this name that is not dormant. */
    boolean isActive(String table, List<PacketFamily> families) throws NetlinkException {
        return tables().containsAll(families.stream()
                .map(family -> new Table(family.number(), table))
                .toList());
    }

    /** The tables with a chain that can translate destinations. */
    List<Table> tablesWithDnatChain() throws NetlinkException {
        return kernel.ask(
                dump(Nft.NFT_MSG_GETCHAIN, 0),
                (family, chain) -> {
                    int hook = chain.nested(Nft.NFTA_CHAIN_HOOK).number(Nft.NFTA_HOOK_HOOKNUM);
                    boolean dnat = chain.text(Nft.NFTA_CHAIN_TYPE).equals("nat")
                            && (hook == Nft.NF_INET_PRE_ROUTING || hook == Nft.NF_INET_LOCAL_OUT);
                    return new Table(family, dnat ? chain.text(Nft.NFTA_TABLE_NAME) : "");
                },
                table -> !table.name().isEmpty());
    }

    List<Table> tablesWithFlowtable() throws NetlinkException {
        return kernel.ask(
                dump(Nft.NFT_MSG_GETFLOWTABLE, 0),
                (family, flowtable) -> new Table(family, flowtable.text(Nft.NFTA_TABLE_NAME)));
    }

    /** @param chain empty for all chains of the table */
    void forEachRule(Table table, String chain, Consumer<ListedRule> reader) throws NetlinkException {
        NetlinkWriter request = dump(Nft.NFT_MSG_GETRULE, table);
        if (!chain.isEmpty()) {
            request.attributeText(Nft.NFTA_RULE_CHAIN, chain);
        }
        kernel.forEach(request, (family, rule) -> reader.accept(ListedRule.parse(family, rule)));
    }

    /** The handles of the tables of this name, as {@link PacketPath#handle} gives them. */
    Map<PacketFamily, Integer> handles(String table) throws NetlinkException {
        Map<PacketFamily, Integer> handles = new EnumMap<>(PacketFamily.class);
        for (PacketFamily family : PacketFamily.ALL) {
            kernel.forEach(
                    NetfilterRequests.single(Nft.NFNL_SUBSYS_NFTABLES, Nft.NFT_MSG_GETTABLE, family.number())
                            .attributeText(Nft.NFTA_TABLE_NAME, table),
                    (number, answer) -> handles.put(family, answer.number(Nft.NFTA_TABLE_HANDLE)));
        }
        return handles;
    }

    /** None if there is no such set. */
    Set<Key> keys(Table table, String set) throws NetlinkException {
        Set<Key> keys = new HashSet<>();
        forEachKey(table, set, keys::add);
        return keys;
    }

    private void forEachKey(Table table, String set, Consumer<Key> reader) throws NetlinkException {
        NetlinkWriter request = dump(Nft.NFT_MSG_GETSETELEM, table).attributeText(Nft.NFTA_SET_ELEM_LIST_SET, set);
        kernel.forEach(request, (family, message) -> {
            for (Attributes element : message.list(Nft.NFTA_SET_ELEM_LIST_ELEMENTS)) {
                reader.accept(new Key(
                        ByteBuffer.wrap(element.nested(Nft.NFTA_SET_ELEM_KEY).bytes(Nft.NFTA_DATA_VALUE)),
                        (element.number(Nft.NFTA_SET_ELEM_FLAGS) & Nft.NFT_SET_ELEM_INTERVAL_END) != 0));
            }
        });
    }

    /** The addresses with which the keys of a set begin. */
    Set<InetAddress> addresses(Table table, String set, PacketFamily family) throws NetlinkException {
        return addresses(table, set, family, any -> true);
    }

    /** The same for another program's set, of which only the wanted addresses are kept in memory. */
    Set<InetAddress> addresses(Table table, String set, PacketFamily family, Predicate<InetAddress> wanted)
            throws NetlinkException {
        Set<InetAddress> found = new HashSet<>();
        forEachKey(
                table,
                set,
                key -> family.addressAtStartOf(key.bytes())
                        .filter(ip -> !key.endsInterval() && wanted.test(ip))
                        .ifPresent(found::add));
        return found;
    }

    /** The same of the tables of this name for IPv4 and IPv6. */
    Set<InetAddress> addresses(String table, String set) throws NetlinkException {
        Set<InetAddress> all = new HashSet<>();
        for (PacketFamily family : PacketFamily.IP) {
            all.addAll(addresses(new Table(family.number(), table), set, family));
        }
        return all;
    }

    /**
     * Whether the tables of this name still have what these changes create: each chain its number of rules, and each set
     * without time-outs its elements.
     */
    boolean has(String table, List<NftChange> content) throws NetlinkException {
        Map<Part, Integer> chains = new HashMap<>();
        Map<Part, Set<Key>> sets = new HashMap<>();
        for (NftChange change : content) {
            if (change instanceof NftChange.NewRule rule) {
                chains.merge(new Part(rule.family(), rule.chain()), 1, Integer::sum);
            } else if (change instanceof NftChange.NewSet set && (set.flags() & Nft.NFT_SET_TIMEOUT) == 0) {
                sets.put(new Part(set.family(), set.name()), new HashSet<>());
            } else if (change instanceof NftChange.AddElements added) {
                sets.getOrDefault(new Part(added.family(), added.set()), new HashSet<>())
                        .addAll(added.keys());
            }
        }
        List<PacketFamily> families = PacketFamily.ALL.stream()
                .filter(family -> chains.keySet().stream().anyMatch(chain -> chain.family() == family.number()))
                .toList();
        if (!isActive(table, families)) {
            return false;
        }
        List<Part> rules = new ArrayList<>();
        for (PacketFamily family : families) {
            rules.addAll(kernel.ask(
                    dump(Nft.NFT_MSG_GETRULE, new Table(family.number(), table)),
                    (number, rule) -> new Part(number, rule.text(Nft.NFTA_RULE_CHAIN))));
        }
        for (Map.Entry<Part, Set<Key>> set : sets.entrySet()) {
            Part part = set.getKey();
            if (!keys(new Table(part.family(), table), part.name()).equals(set.getValue())) {
                return false;
            }
        }
        return chains.entrySet().stream()
                .allMatch(chain -> Collections.frequency(rules, chain.getKey()) == chain.getValue());
    }

    @Override
    public void close() {
        kernel.close();
    }

    private static NetlinkWriter dump(int type, Table table) {
        return dump(type, table.family()).attributeText(Nft.NFTA_TABLE_NAME, table.name());
    }

    /** @param family 0 for all */
    private static NetlinkWriter dump(int type, int family) {
        return NetfilterRequests.dump(Nft.NFNL_SUBSYS_NFTABLES, type, family);
    }
}
