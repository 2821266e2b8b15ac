package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter.Content;
import dev.quorumvip.agent.linux.nftables.GateCommand.Verb;
import dev.quorumvip.agent.linux.nftables.PacketFamily.Gate;
import dev.quorumvip.agent.linux.nftables.PacketPath.Route;
import dev.quorumvip.agent.model.ClockSlew;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The rules that execute {@link GateCommand}s. They change the fence's sets from the packet path, which takes no lock
 * (docs/adr/0003). For IPv4:
 *
 * <pre>
 * chain control: iif lo ip protocol 253 SECRET goto commands
 * chain commands:
 *   update @agent { meta protocol timeout 5m }
 *   PERMIT 12 add @permits { ip saddr timeout 12ms }     and one rule for each other permit
 *   ip saddr != @permits accept
 *   GUARD add @guarded { ip daddr }                      and one rule for each other verb
 *   BEGIN add @lease { meta protocol timeout LONGEST }
 *   meta protocol != @lease accept
 *   486 update @lease { meta protocol timeout 486ms }    and one rule for each other step
 * chain discard: iif lo ip protocol 253 SECRET drop
 * </pre>
 *
 * A later chain drops the command, so that both a table and its {@linkplain OwnerSocket owned copy} execute it.
 *
 * @param steps the available lease timeouts in milliseconds; each needs a rule, because a rule's timeout is constant
 */
record CommandChain(UUID secret, NavigableSet<Integer> steps) {
    /**
     * The lifetimes of permits in milliseconds, for the first attempt and the later ones. The first is far above the duration of
     * a command (0.1 ms), and at least one tick of any kernel.
     */
    static final List<Integer> PERMITS = List.of(12, 25, 100);

    /** The same in every network namespace: LOOPBACK_IFINDEX. */
    static final int LOOPBACK = 1;

    private static final String COMMANDS = "commands";
    private static final long NANOS_PER_MILLI = 1_000_000;

    /**
     * Creates a chain with steps for leases of this duration. A round is usually confirmed within a millisecond or two, so the
     * steps are dense just below a full lease. The other steps are a sixteenth of the lease apart.
     */
    static CommandChain forLease(Duration lease) {
        long whole = lease.toNanos();
        NavigableSet<Integer> steps = new TreeSet<>();
        for (long used = whole / 256; used < whole; used += Math.min(used, whole / 16)) {
            steps.add(timeout(ClockSlew.within(whole - used), PERMITS.getFirst()));
        }
        return new CommandChain(UUID.randomUUID(), steps.tailSet((int) FenceTable.TICK.toMillis(), true));
    }

    /** The longest timeout that ends within {@code nanos}, even if it starts at the end of the permit. */
    static int timeout(long nanos, int permitMillis) {
        return Math.clamp(Math.floorDiv(nanos, NANOS_PER_MILLI) - permitMillis, 0, Integer.MAX_VALUE);
    }

    /** Creates the chains if they are missing, and replaces their rules. */
    List<NftChange> write(PacketFamily family) {
        List<NftChange> changes = new ArrayList<>();
        changes.add(new NftChange.NewRegularChain(family.number(), COMMANDS));
        changes.add(new NftChange.FlushChain(family.number(), COMMANDS));
        commands(family).forEach(rule -> changes.add(new NftChange.NewRule(family.number(), COMMANDS, rule)));
        for (Route route : Route.of(family)) {
            if (route != Route.TRANSACTION) {
                // The priorities are before the gates of all agents on this machine.
                changes.addAll(
                        hook(family, route, "control", Gate.FIRST - 2, rule -> Expressions.goTo(rule, COMMANDS)));
                changes.addAll(
                        hook(family, route, "discard", Gate.FIRST - 1, rule -> Expressions.verdict(rule, Nft.NF_DROP)));
            }
        }
        return changes;
    }

    /** A chain that applies {@code action} to the commands that come by this route. */
    private List<NftChange> hook(PacketFamily family, Route route, String name, int priority, Content action) {
        // The first hook of ARP has the same number as prerouting.
        Gate gate = route == Route.LOOPBACK
                ? new Gate(name, Nft.NF_INET_PRE_ROUTING, priority, 0, 0)
                : new Gate(name + "_output", Nft.NF_INET_LOCAL_OUT, priority, 0, 0);
        return FenceTable.chain(family, "filter", gate, List.of(rule -> {
            if (route == Route.LOOPBACK) {
                Expressions.meta(rule, Nft.NFT_META_IIF);
                Expressions.compare(rule, Nft.NFT_CMP_EQ, Netlink.words(LOOPBACK));
            }
            GateCommand.Marker marker = GateCommand.marker(family);
            onlyWith(rule, marker.offset(), marker.value().bytes());
            onlyWith(rule, GateCommand.SECRET_AT, GateCommand.bytes(secret));
            action.writeTo(rule);
        }));
    }

    private List<Content> commands(PacketFamily family) {
        List<Content> rules = new ArrayList<>();
        rules.add(rule -> timer(rule, Nft.NFT_DYNSET_OP_UPDATE, FenceTable.AGENT, FenceTable.WITHOUT_AGENT.toMillis()));
        for (int millis : PERMITS) {
            rules.add(rule -> {
                onlyFor(rule, Verb.PERMIT);
                onlyWith(rule, GateCommand.MILLIS_AT, Key.of(millis).bytes());
                load(rule, family.sourceOffset(), family.addressLength());
                Expressions.changeSet(rule, Nft.NFT_DYNSET_OP_ADD, FenceTable.PERMITS, millis);
                Expressions.verdict(rule, Nft.NF_ACCEPT);
            });
        }
        rules.add(rule -> {
            load(rule, family.sourceOffset(), family.addressLength());
            Expressions.lookup(rule, FenceTable.PERMITS, Nft.NFT_LOOKUP_F_INV);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        for (Verb verb : List.of(Verb.GUARD, Verb.UNGUARD, Verb.GRANT, Verb.REVOKE, Verb.FENCE)) {
            if (verb != Verb.FENCE || PacketFamily.IP.contains(family)) {
                rules.add(rule -> {
                    onlyFor(rule, verb);
                    load(rule, GateCommand.subjectOffset(family), family.addressLength());
                    int operation = verb.deletes() ? Nft.NFT_DYNSET_OP_DELETE : Nft.NFT_DYNSET_OP_ADD;
                    Expressions.changeSet(rule, operation, verb.set(), 0);
                });
            }
        }
        // An element keeps its first timeout, and a saved ruleset does not load if the element expires later than that.
        rules.add(rule -> {
            onlyFor(rule, Verb.BEGIN);
            timer(rule, Nft.NFT_DYNSET_OP_ADD, FenceTable.LEASE, steps.last());
        });
        rules.add(rule -> {
            Expressions.lookupTimer(rule, FenceTable.LEASE, Nft.NFT_LOOKUP_F_INV);
            Expressions.verdict(rule, Nft.NF_ACCEPT);
        });
        for (int millis : steps.reversed()) {
            rules.add(rule -> {
                onlyWith(rule, GateCommand.MILLIS_AT, Key.of(millis).bytes());
                timer(rule, Nft.NFT_DYNSET_OP_UPDATE, FenceTable.LEASE, millis);
                Expressions.verdict(rule, Nft.NF_ACCEPT);
            });
        }
        return rules;
    }

    private static void timer(NetlinkWriter rule, int operation, String set, long millis) {
        Expressions.meta(rule, Nft.NFT_META_PROTOCOL);
        Expressions.changeSet(rule, operation, set, millis);
    }

    private static void onlyFor(NetlinkWriter rule, Verb verb) {
        onlyWith(rule, GateCommand.VERB_AT, Key.of(verb.code()).bytes());
    }

    private static void onlyWith(NetlinkWriter rule, int offset, byte[] value) {
        load(rule, offset, value.length);
        Expressions.compare(rule, Nft.NFT_CMP_EQ, value);
    }

    private static void load(NetlinkWriter rule, int offset, int length) {
        Expressions.payload(rule, Nft.NFT_REG_1, Nft.NFT_PAYLOAD_NETWORK_HEADER, offset, length);
    }
}
