package dev.quorumvip.agent.net.datagram;

/** Why a received datagram was ignored. */
public enum DropReason {
    /** Shorter than a header and a tag. */
    TOO_SHORT(Advice.NOT_AN_AGENT),
    /** Longer than any datagram of an agent. */
    TOO_LONG(Advice.NOT_AN_AGENT),
    /** It does not begin with {@link DatagramHeader#MAGIC}. */
    NOT_OURS(Advice.NOT_AN_AGENT),
    /** The format of a later release. */
    UNKNOWN_VERSION("the sender runs a different release: upgrade the older agent"),
    /** The node id, the boot or the counter is out of range. */
    BAD_HEADER(Advice.NOT_AN_AGENT),
    /** It was sealed with another secret, or changed on the way. */
    BAD_SEAL("the sender has another cluster secret: give it a token or the secret"),
    /** The sender has restarted since it sent this. */
    OLD_BOOT("an old datagram arrived late, or the sender's data directory was restored from a backup"),
    /** It was received before, or is too old to tell. */
    REPLAYED("the network duplicated or delayed a datagram, or it was replayed"),
    /** It comes from another address than the one at which the cluster knows and hears this member. */
    COPIED_NODE(
            "the sender has a copy of another node's data directory: run 'quorumvip reset' on the sender to make it a new node"),
    /** It is authentic, but this release does not know the message. */
    MALFORMED("its content cannot be read. If the sender runs a different release, upgrade the older agent");

    private static final class Advice {
        static final String NOT_AN_AGENT = "another program is sending to the cluster port";
    }

    private final String advice;

    DropReason(String advice) {
        this.advice = advice;
    }

    /** The probable cause and what to do, as a text for users. */
    public String advice() {
        return advice;
    }
}
