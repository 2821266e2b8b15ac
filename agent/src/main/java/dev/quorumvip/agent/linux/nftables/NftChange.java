package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import java.util.ArrayList;
import java.util.List;

/** One thing to change in a table of nf_tables. There may be one of the same name in each family. */
sealed interface NftChange {
    /** The table's family: an {@code NFPROTO_} number. */
    int family();

    /** No error if there is one of the name. */
    record NewTable(int family) implements NftChange {}

    /**
     * Deletes a table with its content. Fails with ENOENT if there is none.
     *
     * @param withOwnedCopy false to leave the table's {@linkplain OwnerSocket owned copy} in effect
     */
    record DeleteTable(int family, boolean withOwnedCopy) implements NftChange {}

    /**
     * No error if there is one of the name.
     *
     * @param id names the set within the batch
     * @param keyType what nft(8) shows the keys as: its TYPE_ number
     * @param keyLength in octets
     * @param flags {@code NFT_SET_} bits: whether elements may have a time-out, are intervals, or are changed by rules
     */
    record NewSet(int family, String name, int id, int keyType, int keyLength, int flags) implements NftChange {}

    /**
     * Adds a chain at a hook. Packets that no rule drops pass.
     *
     * @param type {@code filter}, or {@code nat} for one that sees a connection's first packet alone
     */
    record NewChain(int family, String name, String type, int hook, int priority) implements NftChange {}

    /** Adds a chain that only rules lead to. */
    record NewRegularChain(int family, String name) implements NftChange {}

    /** Deletes a chain with its rules. Fails with ENOENT if there is none. */
    record DeleteChain(int family, String name) implements NftChange {}

    /** Deletes all rules of a chain. */
    record FlushChain(int family, String name) implements NftChange {}

    /** Appends a rule to a chain. */
    record NewRule(int family, String chain, NetlinkWriter.Content expressions) implements NftChange {}

    /**
     * Adds elements. Those that exist already are no error; whether they get the new time-out depends on the kernel.
     *
     * @param keys {@link #MOST_KEYS} at most
     * @param timeoutMillis after which they are gone; 0 for none
     */
    record AddElements(int family, String set, List<Key> keys, long timeoutMillis) implements NftChange {
        public AddElements {
            keys = atMost(keys);
        }
    }

    /** Adds an element that expires before its timeout has passed, so that rules can later extend it up to that timeout. */
    record AddTimer(int family, String set, Key key, long timeoutMillis, long expiresMillis) implements NftChange {}

    /**
     * Deletes elements. Fails with ENOENT if one does not exist or has expired.
     *
     * @param keys {@link #MOST_KEYS} at most
     */
    record DeleteElements(int family, String set, List<Key> keys) implements NftChange {
        public DeleteElements {
            keys = atMost(keys);
        }
    }

    /** Deletes all elements of a set; no error if it has none. */
    record FlushSet(int family, String set) implements NftChange {}

    /** This many IPv6 addresses take 28 KiB; one attribute can have 64 KiB. */
    int MOST_KEYS = 1_000;

    /** Adds elements without a time-out, however many. */
    static List<NftChange> adding(int family, String set, List<Key> keys) {
        List<NftChange> changes = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += MOST_KEYS) {
            int to = Math.min(keys.size(), from + MOST_KEYS);
            changes.add(new AddElements(family, set, keys.subList(from, to), 0));
        }
        return changes;
    }

    /** Deletes elements, however many. Adds each one first, so that only a missing set is an error. */
    static List<NftChange> deleting(int family, String set, List<Key> keys) {
        List<NftChange> changes = new ArrayList<>();
        for (NftChange change : adding(family, set, keys)) {
            changes.add(change);
            changes.add(new DeleteElements(family, set, ((AddElements) change).keys()));
        }
        return changes;
    }

    /** A description, for the exception if the kernel refuses the change. */
    default String words() {
        return switch (this) {
            case NewTable t -> "create the nftables table";
            case DeleteTable t -> "delete the nftables table";
            case NewSet(int f, String name, int i, int k, int l, int s) -> "create nftables set '" + name + "'";
            case NewChain(int f, String name, String t, int h, int p) -> "create nftables chain '" + name + "'";
            case NewRegularChain(int f, String name) -> "create nftables chain '" + name + "'";
            case DeleteChain(int f, String name) -> "delete nftables chain '" + name + "'";
            case FlushChain(int f, String name) -> "flush nftables chain '" + name + "'";
            case NewRule(int f, String chain, var e) -> "add a rule to nftables chain '" + chain + "'";
            case AddElements(int f, String set, List<Key> keys, long t) ->
                "add " + words(keys) + " to nftables set '" + set + "'";
            case AddTimer timer -> "add an element to nftables set '" + timer.set() + "'";
            case DeleteElements(int f, String set, List<Key> keys) ->
                "delete " + words(keys) + " from nftables set '" + set + "'";
            case FlushSet(int f, String set) -> "flush nftables set '" + set + "'";
        };
    }

    private static String words(List<Key> keys) {
        return keys.size() == 1 ? keys.getFirst().asAddress().orElse("an element") : keys.size() + " elements";
    }

    private static List<Key> atMost(List<Key> keys) {
        if (keys.size() > MOST_KEYS) {
            throw new IllegalArgumentException(keys.size() + " elements in one message");
        }
        return List.copyOf(keys);
    }
}
