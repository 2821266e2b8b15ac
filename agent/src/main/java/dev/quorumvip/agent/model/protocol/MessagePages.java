package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Findings;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.Released;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Segments;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Strays;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.api.Finding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Divides lists that may not fit one datagram into pages. Each message contains the next page, so that all entries are
 * repeated in turn. Nearly always there is only one page.
 *
 * <p>An entry that is missing in a message may be on another page.
 */
public final class MessagePages {
    /**
     * The largest that surrounds a {@link Knowledge}: an {@link Message.Ack} has version, type, cluster, session, round
     * and version.
     */
    private static final int AROUND_KNOWLEDGE = 2 + 2 * Long.BYTES + 2 * Long.BYTES + Long.BYTES + Long.BYTES;

    /** The {@link Knowledge#leader() leader} of a {@link Knowledge}, beyond the flag that says whether there is one. */
    private static final int LEADER_BYTES = Long.BYTES;

    /** Grant, MAC, the longest interface name with its length, time. */
    private static final int HOLDING_BYTES = Long.BYTES + 6 + 1 + Holding.LONGEST_INTERFACE_NAME + Long.BYTES;

    /**
     * A {@link Message.Renew} without holdings: as an {@link Message.Ack} up to there, then promise, eligible,
     * incarnation, pages, count.
     */
    private static final int RENEW_BYTES = AROUND_KNOWLEDGE + Long.BYTES + 1 + Long.BYTES + 1 + 1;

    /** An {@link Message.Abilities} without inabilities: header, cluster, session, sequence, pages, newest, count. */
    private static final int ABILITIES_BYTES = 2 + 2 * Long.BYTES + 2 * Long.BYTES + Long.BYTES + 2 + Long.BYTES + 1;

    /** Definition number, reason, and by how much it is lowered. */
    private static final int INABILITY_BYTES = Long.BYTES + 1 + Short.BYTES;

    /** How many inabilities fit one message. */
    public static final int MAX_INABILITIES = (MessageCodec.MAX_BYTES - ABILITIES_BYTES) / INABILITY_BYTES;

    /** How many {@link Message.Renew#holding() holdings} fit one renewal. */
    public static final int MAX_HOLDINGS = (MessageCodec.MAX_BYTES - RENEW_BYTES) / HOLDING_BYTES;

    /**
     * A {@link Message.Timings}, a {@link Released} or a {@link Strays} without any: version, type, cluster, session, count.
     */
    private static final int LIST_BYTES = 2 + 2 * Long.BYTES + 2 * Long.BYTES + 1;

    /** Grant, bound, flag, announced. */
    private static final int TIMING_BYTES = Long.BYTES + Long.BYTES + 1 + Long.BYTES;

    /** How many {@link Message.Timings#timings() timings} fit one message. */
    public static final int MAX_TIMINGS = (MessageCodec.MAX_BYTES - LIST_BYTES) / TIMING_BYTES;

    private static final int MOST_FINDINGS = 16;
    private static final String CUT = " ... (cut)";

    private MessagePages() {}

    /**
     * What of {@code whole} goes into one message this turn: all but the assignments, and a page of these.
     *
     * @param pages its {@link #assignments}
     * @param turn any number that grows by one from message to message, such as the round of the renewal that is
     *     answered
     */
    public static Knowledge knowledge(Knowledge whole, List<List<AssignedVip>> pages, long turn) {
        return whole.with(pages.get(pageOf(turn, pages.size())));
    }

    /**
     * {@code known} with these assignments instead of its own, as so many messages as it takes, for a receiver that is
     * told once and not in turns.
     */
    public static List<Knowledge> all(Knowledge known, List<AssignedVip> assignments) {
        return assignments(known.with(assignments)).stream().map(known::with).toList();
    }

    /**
     * The assignments of {@code whole} in so many lists as it takes messages, one at least. They stay the same for as
     * long as the assignments and the voters do.
     *
     * @throws IllegalArgumentException if not even one assignment fits, which takes more than 29 voters
     */
    public static List<List<AssignedVip>> assignments(Knowledge whole) {
        int room = MessageCodec.MAX_BYTES - AROUND_KNOWLEDGE - LEADER_BYTES - sizeWithout(whole);
        return cut(whole.assignments(), FieldWriter::assignedVip, room);
    }

    /** The grants that a holder gives back, in as many messages as needed. */
    public static List<Released> released(UUID clusterId, SessionId session, List<GivenBack> all) {
        return cut(all, FieldWriter::givenBack, MessageCodec.MAX_BYTES - LIST_BYTES).stream()
                .map(page -> new Released(clusterId, session, page))
                .toList();
    }

    /** How long applications have been down, in as many messages as needed. */
    public static List<Message.Downtimes> downtimes(UUID clusterId, SessionId session, List<Message.Downtime> all) {
        return cut(all, FieldWriter::downtime, MessageCodec.MAX_BYTES - LIST_BYTES).stream()
                .map(page -> new Message.Downtimes(clusterId, session, page))
                .toList();
    }

    /** VIPs' addresses that no agent has added, in as many messages as needed. */
    public static List<Strays> strays(UUID clusterId, SessionId session, List<Stray> all) {
        return cut(all, FieldWriter::stray, MessageCodec.MAX_BYTES - LIST_BYTES).stream()
                .map(page -> new Strays(clusterId, session, page))
                .toList();
    }

    /** A node's first findings, one in each message; one message if it has none. Its own status has the rest. */
    public static List<Findings> findings(UUID clusterId, SessionId session, List<Finding> all) {
        List<Finding> first =
                all.stream().limit(MOST_FINDINGS).map(MessagePages::fitted).toList();
        return IntStream.range(0, Math.max(1, first.size()))
                .mapToObj(i -> new Findings(
                        clusterId,
                        session,
                        first.size(),
                        i,
                        first.stream().skip(i).findFirst()))
                .toList();
    }

    private static Finding fitted(Finding finding) {
        return Finding.of(finding.severity(), finding.code(), fitted(finding.cause()), fitted(finding.nextStep()))
                .forVips(finding.vips().size() > Findings.MOST_VIPS ? List.of() : finding.vips());
    }

    /** Also replaces half characters, which a program's shortened output may end in. */
    private static String fitted(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        // Two bytes are left for the replacement of a character that is cut.
        return bytes.length <= Findings.LONGEST_TEXT
                ? new String(bytes, StandardCharsets.UTF_8)
                : new String(bytes, 0, Findings.LONGEST_TEXT - CUT.length() - 2, StandardCharsets.UTF_8) + CUT;
    }

    /** Whether a node reaches segments, in as many messages as needed. */
    public static List<Segments> segments(UUID clusterId, SessionId session, List<SegmentReach> all) {
        return cut(all, FieldWriter::segment, MessageCodec.MAX_BYTES - LIST_BYTES).stream()
                .map(page -> new Segments(clusterId, session, page))
                .toList();
    }

    /**
     * {@code all} in lists whose entries take {@code room} bytes at most; one at least.
     *
     * @throws IllegalArgumentException if an entry alone takes more
     */
    private static <T> List<List<T>> cut(List<T> all, BiFunction<FieldWriter, T, FieldWriter> write, int room) {
        List<List<T>> pages = new ArrayList<>();
        List<T> page = new ArrayList<>();
        FieldWriter measure = new FieldWriter(MessageCodec.MAX_BYTES);
        int left = room;
        for (T entry : all) {
            int size = write.apply(measure.again(), entry).size();
            if (size > room) {
                throw new IllegalArgumentException(entry + " does not fit a datagram");
            }
            if (size > left) {
                pages.add(List.copyOf(page));
                page = new ArrayList<>();
                left = room;
            }
            page.add(entry);
            left -= size;
        }
        pages.add(List.copyOf(page));
        return List.copyOf(pages);
    }

    private static int sizeWithout(Knowledge whole) {
        Knowledge least = new Knowledge(
                whole.about(),
                whole.appliedIndex(),
                Optional.empty(),
                whole.voters(),
                whole.member(),
                whole.openEpoch(),
                List.of());
        return new FieldWriter(MessageCodec.MAX_BYTES).knowledge(least).size();
    }

    /**
     * A part of a list that is told in turns.
     *
     * @param pages how many parts there are, 1 at least
     */
    public record Page<T>(int pages, List<T> entries) {
        public Page {
            entries = List.copyOf(entries);
        }
    }

    /** Which page goes into the message of this turn. */
    public static int pageOf(long turn, int pages) {
        return Math.floorMod(turn, pages);
    }

    /**
     * What of {@code all} goes into the renewal of round {@code turn}: {@link #MAX_HOLDINGS} at most. A page begins with the
     * last entry of the one before, so that the receiver sees that nothing lies between them.
     */
    public static <T> Page<T> holding(List<T> all, long turn) {
        int pages = Math.max(1, Math.ceilDiv(all.size() - 1, MAX_HOLDINGS - 1));
        int from = pageOf(turn, pages) * (MAX_HOLDINGS - 1);
        return new Page<>(pages, all.subList(from, Math.min(from + MAX_HOLDINGS, all.size())));
    }

    /**
     * The VIPs that a node cannot serve, in as many messages as needed. Entries beyond the last possible page are left
     * out.
     */
    public static List<Abilities> abilities(
            UUID clusterId, SessionId session, long sequence, long upTo, List<Inability> all) {
        int pages = Math.clamp(Math.ceilDiv(all.size(), MAX_INABILITIES), 1, Abilities.MOST_PAGES);
        List<Abilities> messages = new ArrayList<>();
        for (int page = 0; page < pages; page++) {
            int from = page * MAX_INABILITIES;
            List<Inability> entries = all.subList(from, Math.min(from + MAX_INABILITIES, all.size()));
            messages.add(new Abilities(clusterId, session, sequence, page, pages, upTo, entries));
        }
        return messages;
    }

    /** {@code all} in as many messages as needed; none for an empty list. */
    public static List<List<Timing>> timings(List<Timing> all) {
        return all.stream().gather(Gatherers.windowFixed(MAX_TIMINGS)).toList();
    }
}
