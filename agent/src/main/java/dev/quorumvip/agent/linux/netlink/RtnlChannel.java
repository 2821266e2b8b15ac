package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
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
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests over one rtnetlink socket, one after the other, and waits for their answers. An answer counts only if
 * it has the sequence number of its request, so a late one is not taken for the answer to the next request. Safe for
 * use by several threads.
 */
final class RtnlChannel implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_DUMPS = 10;

    private final ReentrantLock turn = new ReentrantLock();
    private final NetlinkSocket socket;
    private int lastSequence;

    RtnlChannel(NetlinkSocket socket) {
        this.socket = socket;
    }

    static RtnlChannel open() throws NetlinkException {
        return new RtnlChannel(NetlinkSocket.forRequests(NetlinkSocket.Family.ROUTE, ANSWER_TIMEOUT));
    }

    /** Opens a channel on which the kernel filters long lists by what a request names. */
    static RtnlChannel openFiltering() throws NetlinkException {
        NetlinkSocket socket = NetlinkSocket.forRequests(NetlinkSocket.Family.ROUTE, ANSWER_TIMEOUT);
        socket.enableStrictChecking();
        return new RtnlChannel(socket);
    }

    /** Reads the payload of one message. */
    @FunctionalInterface
    interface Parser<T> {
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
        turn.lock();
        try {
            for (int i = 0; i < MAX_DUMPS; i++) {
                Optional<List<NetlinkMessage>> answer = exchangeOnce(request, what);
                if (answer.isPresent()) {
                    List<T> parsed = new ArrayList<>();
                    for (NetlinkMessage message : answer.get()) {
                        parsed.add(parser.parse(message.payload()));
                    }
                    return parsed;
                }
            }
            throw new NetlinkException(Errno.EINTR, what, "the table changed in each of " + MAX_DUMPS + " dumps");
        } catch (PacketFormatException e) {
            throw new NetlinkException(what, e);
        } finally {
            turn.unlock();
        }
    }

    /**
     * Lists entries of a table.
     *
     * @param filter selects entries
     * @return their payloads, which are also valid as the content of a request
     */
    List<byte[]> list(NetlinkWriter request, String what, Parser<Boolean> filter) throws NetlinkException {
        Parser<Optional<byte[]>> selected = payload -> {
            byte[] content = payload.bytes(payload.remaining(), "payload");
            boolean wanted = filter.parse(new PacketReader(content, ByteOrder.nativeOrder()));
            return wanted ? Optional.of(content) : Optional.empty();
        };
        return exchange(request, what, selected).stream()
                .flatMap(Optional::stream)
                .toList();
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
        return prepare(verb, items, changes, done).get();
    }

    /** Encodes the same changes once. The result makes them each time it is called. */
    <T> Supplier<Map<T, IOException>> prepare(
            String verb, Collection<T> items, Function<T, List<Change>> changes, Set<Integer> done) {
        List<T> itemOf = new ArrayList<>();
        List<Change> all = new ArrayList<>();
        for (T item : items) {
            for (Change change : changes.apply(item)) {
                itemOf.add(item);
                all.add(change);
            }
        }
        List<RequestBatch> batches = RequestBatch.of(all);
        IntFunction<String> what = number -> verb + " " + itemOf.get(number);
        return () -> byItem(itemOf, send(batches, what), done);
    }

    private static <T> Map<T, IOException> byItem(
            List<T> itemOf, Map<Integer, NetlinkException> errors, Set<Integer> done) {
        Map<T, IOException> refused = new LinkedHashMap<>();
        errors.forEach((number, why) -> {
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
        return send(RequestBatch.of(changes), what);
    }

    private Map<Integer, NetlinkException> send(List<RequestBatch> batches, IntFunction<String> what) {
        Map<Integer, NetlinkException> refused = new TreeMap<>();
        int end = 0;
        for (RequestBatch batch : batches) {
            int from = end;
            end += batch.size();
            @Nullable NetlinkException failure = null;
            turn.lock();
            try {
                int first = nextSequences(end - from);
                changeTogether(batch.numberedFrom(first), first, from, end, what, refused);
            } catch (NetlinkException e) {
                failure = e;
            } catch (PacketFormatException e) {
                failure = new NetlinkException(what.apply(from), e);
            } finally {
                turn.unlock();
            }
            for (int i = from; failure != null && i < end; i++) {
                refused.putIfAbsent(i, failure);
            }
        }
        return refused;
    }

    /** Closes the socket after the current request. Later requests fail with EBADF. */
    @Override
    public void close() {
        turn.lock();
        try {
            socket.close();
        } finally {
            turn.unlock();
        }
    }

    /** Returns empty if the table changed during the dump, because entries may be missing then. */
    private Optional<List<NetlinkMessage>> exchangeOnce(NetlinkWriter request, String what)
            throws NetlinkException, PacketFormatException {
        int sequence = nextSequences(1);
        socket.send(request.toBytes(sequence), what);
        List<NetlinkMessage> messages = new ArrayList<>();
        boolean consistent = true;
        while (true) {
            for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(what))) {
                if (message.sequence() != sequence) {
                    continue;
                }
                consistent &= !message.hasFlag(Netlink.NLM_F_DUMP_INTR);
                switch (message.type()) {
                    case Netlink.NLMSG_ERROR, Netlink.NLMSG_DONE -> {
                        throwIfRefused(message, () -> what);
                        return consistent ? Optional.of(messages) : Optional.empty();
                    }
                    case Netlink.NLMSG_NOOP -> {}
                    default -> messages.add(message);
                }
            }
        }
    }

    /** Sends the changes with these numbers, and adds errors until the last one is answered. */
    private void changeTogether(
            byte[] datagram,
            int firstSequence,
            int from,
            int end,
            IntFunction<String> what,
            Map<Integer, NetlinkException> refused)
            throws NetlinkException, PacketFormatException {
        String first = what.apply(from);
        socket.send(datagram, first);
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
