package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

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

    /**
     * {@link NatChains} stop acting this long after the agent's last sign of life. That is longer than the kernel tracks an
     * idle connection, five days.
     */
    static final Duration FENCING_WITHOUT_AGENT = Duration.ofDays(7);

    static final String PERMITS = "permits";
    static final String SERIAL = "serial";
    static final String GUARDED = "guarded";
    static final String GRANTED = "granted";
    static final String LEASE = "lease";
    static final String AGENT = "agent";
    static final String FENCED = "fenced";
    static final String FENCING = "fencing";
    static final String OWNER = "owner";

    /** The family of the table that has what exists only once. */
    static final int COMMON = PacketFamily.IPV4.number();

    private static final List<Key> PERMIT_KEY = List.of(Key.of(1));
    static final NftChange USE_PERMIT = new NftChange.DeleteElements(COMMON, PERMITS, PERMIT_KEY);

    /** The type as which nft(8) shows numbers: TYPE_MARK of its {@code datatype.h}. */
    private static final int MARK_TYPE = 19;

    /** The type as which nft(8) shows the keys of {@code lease} and {@code agent}: TYPE_ETHERTYPE. */
    static final int ETHERTYPE_TYPE = 10;

    /** Keeps closed gates closed for {@link #WITHOUT_AGENT} from now on. */
    private static final List<NftChange> AGENT_IS_THERE = restartTimer(PacketFamily.ALL, AGENT, WITHOUT_AGENT);

    /** Begins {@link #WITHOUT_AGENT} and {@link #FENCING_WITHOUT_AGENT} anew. */
    static final List<NftChange> STILL_FENCING = Stream.concat(
                    AGENT_IS_THERE.stream(), restartTimer(PacketFamily.IP, FENCING, FENCING_WITHOUT_AGENT).stream())
            .toList();

    /** Records that the agent has stopped cleanly. */
    static final List<NftChange> AGENT_HAS_LEFT =
            forEachFamily(family -> List.of(new NftChange.FlushSet(family.number(), AGENT)));

    private static final List<NftChange> NO_LEASE = forEachFamily(family ->
            List.of(new NftChange.FlushSet(family.number(), LEASE), new NftChange.FlushSet(family.number(), GRANTED)));

    /** Fails if none runs. */
    private static final List<NftChange> END_LEASE =
            forEachFamily(family -> List.of(new NftChange.DeleteElements(family.number(), LEASE, protocol(family))));

    private FenceTable() {}

    /**
     * What the tables contain, apart from the lease and its permits.
     *
     * @param owner the cluster address of the agent
     */
    record Content(
            String table,
            Optional<InetAddress> owner,
            Collection<InetAddress> guarded,
            Collection<InetAddress> granted,
            Collection<InetAddress> fenced) {}

    /**
     * Creates the tables, in place of any that exist.
     *
     * @param serial for the first {@link #permit}
     */
    static List<NftChange> anew(Content content, int serial) {
        List<NftChange> changes = new ArrayList<>(gone(PacketFamily.ALL));
        changes.addAll(write(content));
        changes.add(
                new NftChange.NewSet(COMMON, PERMITS, changes.size(), MARK_TYPE, Integer.BYTES, Nft.NFT_SET_TIMEOUT));
        changes.add(new NftChange.NewSet(COMMON, SERIAL, changes.size(), MARK_TYPE, Integer.BYTES, 0));
        changes.add(new NftChange.AddElements(COMMON, SERIAL, List.of(Key.of(serial)), 0));
        return changes;
    }

    /** Restores the content while the lease goes on. Fails if the tables were replaced, as a {@link #permit} does. */
    static List<NftChange> repair(Content content, int serial) {
        List<NftChange> changes = new ArrayList<>();
        changes.add(new NftChange.DeleteElements(COMMON, SERIAL, List.of(Key.of(serial))));
        changes.add(new NftChange.AddElements(COMMON, SERIAL, List.of(Key.of(serial)), 0));
        changes.addAll(write(content));
        return changes;
    }

    /** Creates what is missing, and replaces all rules and addresses. */
    static List<NftChange> write(Content content) {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : PacketFamily.values()) {
            changes.add(new NftChange.NewTable(family.number()));
            addressSet(changes, family, GUARDED, content.guarded());
            addressSet(changes, family, GRANTED, content.granted());
            timer(changes, family, LEASE);
            timer(changes, family, AGENT);
            for (PacketFamily.Gate gate : family.gates()) {
                changes.addAll(chain(family, "filter", gate, rules(family, gate)));
            }
        }
        for (PacketFamily family : PacketFamily.IP) {
            addressSet(changes, family, OWNER, content.owner().stream().toList());
            addressSet(changes, family, FENCED, content.fenced());
            timer(changes, family, FENCING);
            changes.addAll(NatChains.stateless(family, content.table()));
        }
        changes.addAll(STILL_FENCING);
        return changes;
    }

    /** The number of changes so far serves as the set's id, which has to be unique in a transaction. */
    private static void addressSet(
            List<NftChange> changes, PacketFamily family, String name, Collection<InetAddress> ips) {
        int number = family.number();
        changes.add(
                new NftChange.NewSet(number, name, changes.size(), family.addressType(), family.addressLength(), 0));
        changes.add(new NftChange.FlushSet(number, name));
        changes.addAll(NftChange.adding(number, name, keysOf(family, ips)));
    }

    /** A set whose only element has a time-out. */
    private static void timer(List<NftChange> changes, PacketFamily family, String name) {
        changes.add(new NftChange.NewSet(
                family.number(), name, changes.size(), ETHERTYPE_TYPE, Short.BYTES, Nft.NFT_SET_TIMEOUT));
    }

    /** Creates a chain if it is missing, and replaces its rules. */
    static List<NftChange> chain(
            PacketFamily family, String type, PacketFamily.Gate gate, List<NetlinkWriter.Content> rules) {
        List<NftChange> changes = new ArrayList<>();
        changes.add(new NftChange.NewChain(family.number(), gate.chain(), type, gate.hook(), gate.priority()));
        changes.add(new NftChange.FlushChain(family.number(), gate.chain()));
        rules.forEach(rule -> changes.add(new NftChange.NewRule(family.number(), gate.chain(), rule)));
        return changes;
    }

    /** Replaces the only element of a set by one with a new time-out. */
    static List<NftChange> restartTimer(List<PacketFamily> families, String set, Duration lasts) {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : families) {
            changes.add(new NftChange.FlushSet(family.number(), set));
            changes.add(new NftChange.AddElements(family.number(), set, protocol(family), lasts.toMillis()));
        }
        return List.copyOf(changes);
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
     * The last exception is for what this machine passes on to the address's next holder.
     */
    private static List<NetlinkWriter.Content> rules(PacketFamily family, PacketFamily.Gate gate) {
        List<NetlinkWriter.Content> rules = new ArrayList<>();
        rules.add(rule -> {
            Expressions.lookupAddress(rule, family, gate, GUARDED, Nft.NFT_LOOKUP_F_INV);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        rules.add(rule -> acceptIfOpen(rule, family, gate));
        rules.add(Expressions::acceptWithoutAgent);
        if (gate.route() != 0) {
            rules.add(rule -> Expressions.acceptIfNotLocal(rule, gate.route()));
        }
        rules.add(Expressions::countAndDrop);
        return rules;
    }

    static void acceptIfOpen(NetlinkWriter rule, PacketFamily family, PacketFamily.Gate gate) {
        Expressions.lookupAddress(rule, family, gate, GRANTED, 0);
        Expressions.lookupTimer(rule, LEASE, 0);
        Expressions.verdict(rule, Nft.NF_ACCEPT);
    }

    /** Deletes the tables, if there are any. Deleting a missing table fails, so each is added first. */
    static List<NftChange> gone(List<PacketFamily> families) {
        return families.stream()
                .<NftChange>flatMap(family ->
                        Stream.of(new NftChange.NewTable(family.number()), new NftChange.DeleteTable(family.number())))
                .toList();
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

    static List<NftChange> fence(Collection<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : PacketFamily.IP) {
            changes.addAll(NftChange.adding(family.number(), FENCED, keysOf(family, ips)));
        }
        return changes;
    }

    /** Adds each element before it deletes it, so that only a missing table is an error. */
    static List<NftChange> unfence(Collection<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>();
        for (NftChange change : fence(ips)) {
            if (change instanceof NftChange.AddElements added) {
                changes.add(added);
                changes.add(new NftChange.DeleteElements(added.family(), FENCED, added.keys()));
            }
        }
        return changes;
    }

    static List<NftChange> grant(Collection<InetAddress> ips) {
        return add(GRANTED, ips);
    }

    /** Adds each element before it deletes it, so that only a missing table is an error. */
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
