package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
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
    static final String GUARDED = "guarded";
    static final String GRANTED = "granted";
    static final String LEASE = "lease";
    static final String AGENT = "agent";
    static final String FENCED = "fenced";
    static final String FENCING = "fencing";
    static final String OWNER = "owner";

    /** The type as which nft(8) shows the keys of {@code lease} and {@code agent}: TYPE_ETHERTYPE. */
    static final int ETHERTYPE_TYPE = 10;

    /** Keeps closed gates closed for {@link #WITHOUT_AGENT} from now on. */
    private static final List<NftChange> AGENT_IS_THERE = restartTimer(PacketFamily.ALL, AGENT, WITHOUT_AGENT);

    /** Begins {@link #WITHOUT_AGENT} and {@link #FENCING_WITHOUT_AGENT} anew. */
    static final List<NftChange> STILL_FENCING = Stream.concat(
                    AGENT_IS_THERE.stream(), restartTimer(PacketFamily.IP, FENCING, FENCING_WITHOUT_AGENT).stream())
            .toList();

    /** Shortens {@link #FENCING_WITHOUT_AGENT} to {@link #WITHOUT_AGENT}. */
    static final List<NftChange> FENCING_ENDS_SOON = restartTimer(PacketFamily.IP, FENCING, WITHOUT_AGENT);

    /** Records that the agent has stopped cleanly. */
    static final List<NftChange> AGENT_HAS_LEFT =
            forEachFamily(family -> List.of(new NftChange.FlushSet(family.number(), AGENT)));

    private FenceTable() {}

    /**
     * What the tables contain, apart from the lease, its permits and its grants.
     *
     * @param owner the cluster address of the agent
     */
    record Content(
            String table,
            Optional<InetAddress> owner,
            CommandChain commands,
            Supplier<Collection<InetAddress>> guarded,
            Collection<InetAddress> fenced) {}

    /** Creates the tables, in place of any that exist, with closed gates. */
    static List<NftChange> anew(Content content) {
        return create(gone(PacketFamily.ALL), content);
    }

    /** The same, but the owned copies keep their lease and their grants. */
    static List<NftChange> restored(Content content) {
        return create(gone(PacketFamily.ALL, false), content);
    }

    private static List<NftChange> create(List<NftChange> before, Content content) {
        List<NftChange> changes = new ArrayList<>(before);
        changes.addAll(repair(content));
        Collection<InetAddress> guarded = content.guarded().get();
        changes.addAll(forEachFamily(family -> NftChange.adding(family.number(), GUARDED, keysOf(family, guarded))));
        return changes;
    }

    /** Creates the family's table with the set {@code guarded}, if they are missing. */
    static List<NftChange> withOneSet(PacketFamily family) {
        List<NftChange> changes = new ArrayList<>(List.of(new NftChange.NewTable(family.number())));
        addressSet(changes, family, GUARDED, Nft.NFT_SET_EVAL);
        return changes;
    }

    /** Creates what is missing and replaces all rules, while the lease goes on and the gates stay as they are. */
    static List<NftChange> repair(Content content) {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : PacketFamily.ALL) {
            changes.add(new NftChange.NewTable(family.number()));
            addressSet(changes, family, GUARDED, Nft.NFT_SET_EVAL);
            addressSet(changes, family, GRANTED, Nft.NFT_SET_EVAL);
        }
        return withoutGates(changes, content);
    }

    /** The part of {@link #repair} that commands do not empty, for a comparison with the kernel's tables. */
    static List<NftChange> withoutGates(Content content) {
        return withoutGates(new ArrayList<>(), content);
    }

    private static List<NftChange> withoutGates(List<NftChange> changes, Content content) {
        for (PacketFamily family : PacketFamily.ALL) {
            addressSet(changes, family, PERMITS, Nft.NFT_SET_EVAL | Nft.NFT_SET_TIMEOUT);
            timer(changes, family, LEASE, Nft.NFT_SET_EVAL);
            timer(changes, family, AGENT, Nft.NFT_SET_EVAL);
            for (PacketFamily.Gate gate : family.gates()) {
                changes.addAll(chain(family, "filter", gate, rules(family, gate)));
            }
        }
        for (PacketFamily family : PacketFamily.IP) {
            addressSet(changes, family, OWNER, 0);
            fill(changes, family, OWNER, content.owner().stream().toList());
            addressSet(changes, family, FENCED, Nft.NFT_SET_EVAL);
            fill(changes, family, FENCED, content.fenced());
            timer(changes, family, FENCING, 0);
            changes.addAll(NatChains.stateless(family, content.table()));
        }
        changes.addAll(forEachFamily(content.commands()::write));
        changes.addAll(STILL_FENCING);
        return changes;
    }

    /** The number of changes so far serves as the set's id, which has to be unique in a transaction. */
    private static void addressSet(List<NftChange> changes, PacketFamily family, String name, int flags) {
        changes.add(new NftChange.NewSet(
                family.number(), name, changes.size(), family.addressType(), family.addressLength(), flags));
    }

    private static void fill(List<NftChange> changes, PacketFamily family, String set, Collection<InetAddress> ips) {
        changes.add(new NftChange.FlushSet(family.number(), set));
        changes.addAll(NftChange.adding(family.number(), set, keysOf(family, ips)));
    }

    /** A set whose only element has a time-out. */
    private static void timer(List<NftChange> changes, PacketFamily family, String name, int flags) {
        changes.add(new NftChange.NewSet(
                family.number(), name, changes.size(), ETHERTYPE_TYPE, Short.BYTES, Nft.NFT_SET_TIMEOUT | flags));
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
        return gone(families, true);
    }

    static List<NftChange> gone(List<PacketFamily> families, boolean withOwnedCopies) {
        return families.stream()
                .<NftChange>flatMap(family -> Stream.of(
                        new NftChange.NewTable(family.number()),
                        new NftChange.DeleteTable(family.number(), withOwnedCopies)))
                .toList();
    }

    /** The key by which a packet of the family finds the lease, or that the agent is there. */
    static List<Key> protocol(PacketFamily family) {
        return List.of(Key.ofProtocol(family.etherType()));
    }

    /** Those of the addresses that the family's packets can have, as elements of a set. */
    static List<Key> keysOf(PacketFamily family, Collection<InetAddress> ips) {
        return ips.stream().filter(family::has).map(Key::of).toList();
    }

    static List<NftChange> fence(Collection<InetAddress> ips) {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : PacketFamily.IP) {
            changes.addAll(NftChange.adding(family.number(), FENCED, keysOf(family, ips)));
        }
        return changes;
    }

    static List<NftChange> unfence(Collection<InetAddress> ips) {
        return PacketFamily.IP.stream()
                .flatMap(family -> NftChange.deleting(family.number(), FENCED, keysOf(family, ips)).stream())
                .toList();
    }

    private static List<NftChange> forEachFamily(Function<PacketFamily, List<NftChange>> changes) {
        return Arrays.stream(PacketFamily.values())
                .flatMap(family -> changes.apply(family).stream())
                .toList();
    }
}
