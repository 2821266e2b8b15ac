package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends requests over one netlink socket, one after the other, and waits for their answers. An answer counts only if
 * it has the sequence number of its request, so a late one is not taken for the answer to the next request. Safe for
 * use by several threads.
 */
public final class NetlinkChannel implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_DUMPS = 10;

    /** The kernel drops answers that do not fit into the socket's buffer, which has room for about 270 by default. */
    private static final int CHANGES_PER_DATAGRAM = 100;

    private final NetlinkSocket socket;
    private int lastSequence;

    NetlinkChannel(NetlinkSocket socket) {
        this.socket = socket;
    }

    static NetlinkChannel open() throws NetlinkException {
        return open(NetlinkSocket.Family.ROUTE);
    }

    /** Opens a channel in the network namespace of the calling thread. */
    public static NetlinkChannel open(NetlinkSocket.Family family) throws NetlinkException {
        return new NetlinkChannel(NetlinkSocket.forRequests(family, ANSWER_TIMEOUT));
    }

    /** Opens a channel on which the kernel filters long lists by what a request names. */
    static NetlinkChannel openFiltering() throws NetlinkException {
        NetlinkChannel channel = open();
        channel.socket.enableStrictChecking();
        return channel;
    }

    /** Reads the payload of one message. */
    @FunctionalInterface
    public interface Parser<T> {
        T parse(PacketReader payload) throws PacketFormatException;
    }

    /**
     * Sends a request that asks for an acknowledgement or a dump, and waits until the answer is complete.
     *
     * @param what the request in words, for the exception
     * @param parser reads each message that came before the acknowledgement or the end of the dump
     * @throws NetlinkException with the kernel's errno if it refused, ETIMEDOUT if it did not answer
     */
    <T> List<T> exchange(NetlinkWriter request, String what, Parser<T> parser) throws NetlinkException {
        return select(request, what, payload -> Optional.of(parser.parse(payload)), Integer.MAX_VALUE);
    }

    /**
     * Like {@link #exchange}, for a table that others fill. Only the first {@code most} selected entries are ever in memory.
     *
     * @param selector returns empty for an entry that is not wanted
     */
    <T> List<T> select(NetlinkWriter request, String what, Parser<Optional<T>> selector, int most)
            throws NetlinkException {
        for (int i = 0; i < MAX_DUMPS; i++) {
            List<T> selected = new ArrayList<>();
            List<PacketFormatException> malformed = new ArrayList<>();
            // Always reads to the end, because the socket accepts no other dump before that.
            boolean consistent = read(request, what, payload -> {
                try {
                    if (selected.size() < most && malformed.isEmpty()) {
                        selector.parse(payload).ifPresent(selected::add);
                    }
                } catch (PacketFormatException e) {
                    malformed.add(e);
                }
                return true;
            });
            if (!malformed.isEmpty()) {
                throw new NetlinkException(what, malformed.getFirst());
            } else if (consistent) {
                return selected;
            }
        }
        throw new NetlinkException(
                Errno.EINTR, what, "the kernel's list changed during all " + MAX_DUMPS + " attempts to read it");
    }

    /**
     * Like {@link #exchange}, but passes each message on as it arrives, for lists that may be too long for the heap.
     *
     * @param reader returns whether it wants more. After it has stopped a dump, close the channel
     * @return false if entries may be missing, because the table changed during the dump or the reader stopped it
     */
    public boolean read(NetlinkWriter request, String what, Parser<Boolean> reader) throws NetlinkException {
        try (var _ = socket.mayWait()) {
            return readInTurn(request, what, reader);
        }
    }

    private synchronized boolean readInTurn(NetlinkWriter request, String what, Parser<Boolean> reader)
            throws NetlinkException {
        int sequence = nextSequences(1);
        socket.send(request.toBytes(sequence), what);
        boolean consistent = true;
        try {
            while (true) {
                for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(what))) {
                    if (message.sequence() != sequence || message.type() == Netlink.NLMSG_NOOP) {
                        continue;
                    }
                    consistent &= !message.hasFlag(Netlink.NLM_F_DUMP_INTR);
                    if (message.type() == Netlink.NLMSG_ERROR || message.type() == Netlink.NLMSG_DONE) {
                        throwIfRefused(message, () -> what);
                        return consistent;
                    }
                    if (!reader.parse(message.payload())) {
                        return false;
                    }
                }
            }
        } catch (PacketFormatException e) {
            throw new NetlinkException(what, e);
        }
    }

    /**
     * Lists up to {@code most} entries of a table.
     *
     * @param filter selects entries
     * @return their payloads, which are also valid as the content of a request
     */
    List<byte[]> list(NetlinkWriter request, String what, Parser<Boolean> filter, int most) throws NetlinkException {
        Parser<Optional<byte[]>> selected = payload -> {
            byte[] content = payload.bytes(payload.remaining(), "payload");
            boolean wanted = filter.parse(new PacketReader(content, ByteOrder.nativeOrder()));
            return wanted ? Optional.of(content) : Optional.empty();
        };
        return select(request, what, selected, most);
    }

    /** Writes the request for one change. */
    @FunctionalInterface
    interface Change {
        /**
         * Writes the request.
         *
         * @param flags {@code NLM_F_} bits that it must have besides its own
         */
        NetlinkWriter write(int flags);
    }

    /**
     * Makes the changes that each item needs, in their order.
     *
     * @param verb what is done to an item, for the exception
     * @param done errors that mean that there is nothing left to do
     * @return the items that failed, each with its first error
     */
    <T> Map<T, IOException> changeAll(
            String verb, Collection<T> items, Function<T, List<Change>> changes, Set<Integer> done) {
        List<T> itemOf = new ArrayList<>();
        List<Change> all = new ArrayList<>();
        for (T item : items) {
            for (Change change : changes.apply(item)) {
                itemOf.add(item);
                all.add(change);
            }
        }
        Map<T, IOException> refused = new LinkedHashMap<>();
        changeAll(all, number -> verb + " " + itemOf.get(number)).forEach((number, why) -> {
            if (!done.contains(why.errno())) {
                refused.putIfAbsent(itemOf.get(number), why);
            }
        });
        return refused;
    }

    /**
     * Makes changes, many with each datagram, and waits for all answers. The kernel makes each change, whether those
     * before it failed or not.
     *
     * @param what a change in words, by its number from 0, for the exception
     * @return the errors, by the number of the change. If the answer is missing, it is ETIMEDOUT or similar
     */
    Map<Integer, NetlinkException> changeAll(List<Change> changes, IntFunction<String> what) {
        Map<Integer, NetlinkException> refused = new TreeMap<>();
        for (int from = 0; from < changes.size(); from += CHANGES_PER_DATAGRAM) {
            int end = Math.min(changes.size(), from + CHANGES_PER_DATAGRAM);
            try (var _ = socket.mayWait()) {
                changeTogether(changes, from, end, what, refused);
            } catch (NetlinkException | PacketFormatException e) {
                NetlinkException failure =
                        e instanceof NetlinkException known ? known : new NetlinkException(what.apply(from), e);
                IntStream.range(from, end).forEach(number -> refused.putIfAbsent(number, failure));
            }
        }
        return refused;
    }

    /** Closes the socket after the current request. Later requests fail with EBADF. */
    @Override
    public synchronized void close() {
        socket.close();
    }

    /** Sends the changes with these numbers in one datagram, and adds errors until the last one is answered. */
    private synchronized void changeTogether(
            List<Change> changes, int from, int end, IntFunction<String> what, Map<Integer, NetlinkException> refused)
            throws NetlinkException, PacketFormatException {
        int firstSequence = nextSequences(end - from);
        ByteArrayOutputStream datagram = new ByteArrayOutputStream();
        for (int i = from; i < end; i++) {
            // The kernel always reports errors, but a success only if the request asks for it.
            int flags = Netlink.NLM_F_REQUEST | (i == end - 1 ? Netlink.NLM_F_ACK : 0);
            changes.get(i).write(flags).appendTo(datagram, firstSequence + (i - from));
        }
        String first = what.apply(from);
        socket.send(datagram.toByteArray(), first);
        boolean complete = false;
        while (!complete) {
            for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(first))) {
                int number = from + message.sequence() - firstSequence;
                if (number < from || number >= end || message.type() != Netlink.NLMSG_ERROR) {
                    continue;
                }
                try {
                    throwIfRefused(message, () -> what.apply(number));
                } catch (NetlinkException e) {
                    refused.put(number, e);
                }
                complete |= number == end - 1;
            }
        }
    }

    /** {@code struct nlmsgerr}, and the int at the end of a dump: 0 or a negative errno. */
    private static void throwIfRefused(NetlinkMessage message, Supplier<String> what)
            throws NetlinkException, PacketFormatException {
        PacketReader payload = message.payload();
        int error = payload.i32("error");
        if (error != 0) {
            throw new NetlinkException(-error, what.get(), reasonInWords(message, payload));
        }
    }

    private static String reasonInWords(NetlinkMessage message, PacketReader afterError) throws PacketFormatException {
        if (message.type() != Netlink.NLMSG_ERROR || !message.hasFlag(Netlink.NLM_F_ACK_TLVS)) {
            return "";
        }
        // The socket has NETLINK_CAP_ACK, so only the header of the refused request is repeated.
        afterError.bytes(NetlinkMessage.HEADER_LENGTH, "refused header");
        PacketReader text = NetlinkMessage.attributes(afterError).get(Netlink.NLMSGERR_ATTR_MSG);
        return text == null ? "" : LinkMessage.text(text, "NLMSGERR_ATTR_MSG");
    }

    /** The first of so many sequence numbers in a row. */
    private int nextSequences(int count) {
        int first = lastSequence > Integer.MAX_VALUE - count ? 1 : lastSequence + 1; // 0 is for notifications
        lastSequence = first + (count - 1);
        return first;
    }
}
