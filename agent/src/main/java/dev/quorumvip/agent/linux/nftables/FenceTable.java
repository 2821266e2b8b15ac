package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The content of the fence's tables, one for each {@link PacketFamily}, and the changes to it. */
final class FenceTable {
    /**
     * The longest tick of a kernel (CONFIG_HZ=100). Shorter time-outs count as none, or for ever: before Linux 6.12 an
     * element whose time-out is less than a tick never expires.
     */
    static final Duration TICK = Duration.ofMillis(10);

    /**
     * Closed gates open this long after the agent's last sign of life: the agent is gone by then, or the tables were
     * loaded from a file at boot. The kernel removed the addresses long before, since a lease lasts a minute at
     * most.
     */
    static final Duration WITHOUT_AGENT = Duration.ofMinutes(5);

    static final String PERMITS = "permits";
    static final String SERIAL = "serial";
    static final String GUARDED = "guarded";
    static final String GRANTED = "granted";
    static final String LEASE = "lease";
    static final String AGENT = "agent";

    /** The family of the table that has what exists only once. */
    private static final int COMMON = PacketFamily.IPV4.number();

    private static final List<Key> PERMIT_KEY = List.of(Key.of(1));
    static final NftChange USE_PERMIT = new NftChange.DeleteElements(COMMON, PERMITS, PERMIT_KEY);

    /** The type as which nft(8) shows numbers: TYPE_MARK of its {@code datatype.h}. */
    private static final int MARK_TYPE = 19;

    /** The type as which nft(8) shows the keys of {@code lease} and {@code agent}: TYPE_ETHERTYPE. */
    static final int ETHERTYPE_TYPE = 10;

    /** Keeps closed gates closed for {@link #WITHOUT_AGENT} from now on. */
    private static final List<NftChange> AGENT_IS_THERE = forEachFamily(family -> List.of(
            new NftChange.FlushSet(family.number(), AGENT),
            new NftChange.AddElements(family.number(), AGENT, protocol(family), WITHOUT_AGENT.toMillis())));

    private static final List<NftChange> NO_LEASE = forEachFamily(family ->
            List.of(new NftChange.FlushSet(family.number(), LEASE), new NftChange.FlushSet(family.number(), GRANTED)));

    /** Fails if none runs. */
    private static final List<NftChange> END_LEASE =
            forEachFamily(family -> List.of(new NftChange.DeleteElements(family.number(), LEASE, protocol(family))));

    private FenceTable() {}

    /**
     * Creates the tables with their gates and sets, in place of any that exist.
     *
     * @param serial for the first {@link #permit}
     */
    static List<NftChange> anew(int serial) {
        List<NftChange> changes = new ArrayList<>(gone());
        int id = 1;
        for (PacketFamily family : PacketFamily.values()) {
            int number = family.number();
            changes.add(new NftChange.NewTable(number));
            for (String set : List.of(GUARDED, GRANTED)) {
                changes.add(new NftChange.NewSet(number, set, id++, family.addressType(), family.addressLength(), 0));
            }
            for (String set : List.of(LEASE, AGENT)) {
                changes.add(new NftChange.NewSet(number, set, id++, ETHERTYPE_TYPE, Short.BYTES, Nft.NFT_SET_TIMEOUT));
            }
            for (PacketFamily.Gate gate : family.gates()) {
                changes.add(new NftChange.NewChain(number, gate.chain(), "filter", gate.hook(), gate.priority()));
                rules(family, gate).forEach(rule -> changes.add(new NftChange.NewRule(number, gate.chain(), rule)));
            }
        }
        changes.add(new NftChange.NewSet(COMMON, PERMITS, id++, MARK_TYPE, Integer.BYTES, Nft.NFT_SET_TIMEOUT));
        changes.add(new NftChange.NewSet(COMMON, SERIAL, id, MARK_TYPE, Integer.BYTES, 0));
        changes.add(new NftChange.AddElements(COMMON, SERIAL, List.of(Key.of(serial)), 0));
        return changes;
    }

    /**
     * The rules of a gate. In the chain for what comes in by IPv4:
     *
     * <pre>
     * ip daddr != @guarded accept
     * ip daddr @granted meta protocol @lease accept
     * meta protocol != @agent accept
     * fib daddr type != local fib daddr . iif type != local accept
     * counter drop
     * </pre>
     *
     * The last exception is for what this machine passes on to the address's next holder. A route that is this interface's own
     * (VRF) is only found with the interface, and any other only without.
     */
    private static List<NetlinkWriter.Content> rules(PacketFamily family, PacketFamily.Gate gate) {
        List<NetlinkWriter.Content> rules = new ArrayList<>();
        rules.add(rule -> {
            Expressions.loadAddress(rule, family, gate);
            Expressions.lookup(rule, GUARDED, Nft.NFT_LOOKUP_F_INV);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        rules.add(rule -> {
            Expressions.loadAddress(rule, family, gate);
            Expressions.lookup(rule, GRANTED, 0);
            Expressions.meta(rule, Nft.NFT_META_PROTOCOL);
            Expressions.lookup(rule, LEASE, 0);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        rules.add(Expressions::acceptWithoutAgent);
        if (gate.route() != 0) {
            rules.add(rule -> Expressions.acceptIfNotLocal(rule, gate.route()));
        }
        rules.add(Expressions::countAndDrop);
        return rules;
    }

    /** Deletes the tables, if there are any. Deleting a missing table fails, so each is added first. */
    static List<NftChange> gone() {
        return forEachFamily(
                family -> List.of(new NftChange.NewTable(family.number()), new NftChange.DeleteTable(family.number())));
    }

    /**
     * Adds a permit. Fails if the tables are gone or were replaced: another program may have loaded a saved ruleset, in
     * which the serial number is older.
     *
     * @param serial one more each time
     * @param lasts at least a {@link #TICK}
     */
    static List<NftChange> permit(int serial, Duration lasts) {
        return List.of(
                new NftChange.DeleteElements(COMMON, SERIAL, List.of(Key.of(serial))),
                new NftChange.AddElements(COMMON, SERIAL, List.of(Key.of(serial + 1)), 0),
                addPermit(lasts));
    }

    static NftChange addPermit(Duration lasts) {
        return new NftChange.AddElements(COMMON, PERMITS, PERMIT_KEY, lasts.toMillis());
    }

    /** With a permit: removes all grants, and begins a lease in place of any that runs. */
    static List<NftChange> begin(long timeoutMillis) {
        return leaseAfter(NO_LEASE, timeoutMillis, true);
    }

    /**
     * With a permit: extends the running lease. If something other than the permit is missing, it is the lease.
     *
     * @param signOfLife whether {@link #WITHOUT_AGENT} begins anew
     */
    static List<NftChange> extend(long timeoutMillis, boolean signOfLife) {
        return leaseAfter(END_LEASE, timeoutMillis, signOfLife);
    }

    private static List<NftChange> leaseAfter(List<NftChange> first, long timeoutMillis, boolean signOfLife) {
        List<NftChange> changes = new ArrayList<>(List.of(USE_PERMIT));
        changes.addAll(first);
        if (signOfLife) {
            changes.addAll(AGENT_IS_THERE);
        }
        for (PacketFamily family : PacketFamily.values()) {
            changes.add(new NftChange.AddElements(family.number(), LEASE, protocol(family), timeoutMillis));
        }
        return changes;
    }

    /** The key by which a packet of the family finds the lease, or that the agent is there. */
    static List<Key> protocol(PacketFamily family) {
        return List.of(Key.ofProtocol(family.etherType()));
    }

    /** Those of the addresses that the family's packets can have, as elements of a set. */
    static List<Key> keysOf(PacketFamily family, Collection<InetAddress> ips) {
        return ips.stream().filter(family::has).map(Key::of).toList();
    }

    static List<NftChange> guard(Collection<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>(AGENT_IS_THERE);
        changes.addAll(add(GUARDED, ips));
        return changes;
    }

    static List<NftChange> grant(Collection<InetAddress> ips) {
        return add(GRANTED, ips);
    }

    /** Only the table itself can be missing: what is to be deleted is added first. */
    static List<NftChange> shut(Collection<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>(grant(ips));
        changes.addAll(delete(GRANTED, ips));
        return changes;
    }

    static List<NftChange> remove(Collection<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>(shut(ips));
        changes.addAll(add(GUARDED, ips));
        changes.addAll(delete(GUARDED, ips));
        return changes;
    }

    private static List<NftChange> add(String set, Collection<InetAddress> ips) {
        return changes(ips, (family, keys) -> new NftChange.AddElements(family, set, keys, 0));
    }

    private static List<NftChange> delete(String set, Collection<InetAddress> ips) {
        return changes(ips, (family, keys) -> new NftChange.DeleteElements(family, set, keys));
    }

    /** Makes the same change in each family that has any of the addresses. */
    private static List<NftChange> changes(
            Collection<InetAddress> ips, BiFunction<Integer, List<Key>, NftChange> change) {
        return forEachFamily(family -> {
            List<Key> keys = keysOf(family, ips);
            return keys.isEmpty() ? List.of() : List.of(change.apply(family.number(), keys));
        });
    }

    private static List<NftChange> forEachFamily(Function<PacketFamily, List<NftChange>> changes) {
        return Arrays.stream(PacketFamily.values())
                .flatMap(family -> changes.apply(family).stream())
                .toList();
    }
}
