package dev.quorumvip.agent.linux.netlink;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** The rtnetlink requests of one datagram. It can be sent many times, with new sequence numbers. */
final class RequestBatch {
    /** The kernel drops answers that do not fit into the socket's buffer, which has room for about 270 by default. */
    private static final int CAPACITY = 100;

    private final byte[] datagram;
    private final int[] offsets;

    private RequestBatch(List<RtnlChannel.Change> changes) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(changes.size() * NetlinkWriter.CAPACITY);
        offsets = new int[changes.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = bytes.size();
            // The kernel always reports errors, but a success only if the request asks for it.
            int flags = Netlink.NLM_F_REQUEST | (i == offsets.length - 1 ? Netlink.NLM_F_ACK : 0);
            changes.get(i).write(flags).appendTo(bytes, 0);
        }
        datagram = bytes.toByteArray();
    }

    /** Encodes the changes in their order, in as few datagrams as possible. */
    static List<RequestBatch> of(List<RtnlChannel.Change> changes) {
        List<RequestBatch> batches = new ArrayList<>();
        for (int from = 0; from < changes.size(); from += CAPACITY) {
            batches.add(new RequestBatch(changes.subList(from, Math.min(changes.size(), from + CAPACITY))));
        }
        return batches;
    }

    int size() {
        return offsets.length;
    }

    /** The datagram, with consecutive sequence numbers. The next call overwrites it. */
    byte[] numberedFrom(int firstSequence) {
        for (int i = 0; i < offsets.length; i++) {
            NetlinkWriter.setSequence(datagram, offsets[i], firstSequence + i);
        }
        return datagram;
    }
}
