package dev.quorumvip.agent.model.protocol;

import java.util.Locale;

/** The kinds of {@link Message}, and the byte that names each in a datagram. A code never changes its meaning. */
public enum MessageType {
    RENEW(1),
    ACK(2),
    REFUSAL(3),
    NOTICE(4),
    CLOSE(5),
    CLOSE_REPLY(6),
    SETTLE(7),
    SETTLE_REPLY(8),
    BEACON(9),
    JOIN(10),
    JOIN_REPLY(11),
    RELEASED(12),
    ABILITIES(14),
    TIMINGS(13),
    CONFLICT(15),
    ASK_LEVEL(16),
    LEVEL_REPLY(17),
    STRAYS(18),
    PROOFS(19),
    DOWNTIMES(22),
    SEGMENTS(23),
    SETTLE_NOTICE(24),
    STOPPING(25),
    STOPPING_REPLY(26),
    PROBE(27),
    PROBE_REPLY(28),
    UNREACHABLE(29),
    FINDINGS(31),
    CLIENTS(30),
    HELLO(32),
    PREPARE(33),
    PROMISE(34),
    ACCEPT(35),
    ACCEPTED(36),
    REJECTED(37),
    CHOSEN(38),
    RECOVERY_ASK(48),
    RECOVERY_ANSWER(49),
    REPLACED(50),
    REPLACED_NOTED(51),
    ASK_STATE(56),
    STATE_REPLY(57);

    private static final MessageType[] ALL = values();

    private final int code;
    private final String label = name().toLowerCase(Locale.ROOT);

    MessageType(int code) {
        this.code = code;
    }

    /** Which kind {@code message} is. */
    public static MessageType of(Message message) {
        return switch (message) {
            case Message.Renew m -> RENEW;
            case Message.Ack m -> ACK;
            case Message.Refusal m -> REFUSAL;
            case Message.Notice m -> NOTICE;
            case Message.Close m -> CLOSE;
            case Message.CloseReply m -> CLOSE_REPLY;
            case Message.Settle m -> SETTLE;
            case Message.SettleReply m -> SETTLE_REPLY;
            case Message.Beacon m -> BEACON;
            case Message.Join m -> JOIN;
            case Message.JoinReply m -> JOIN_REPLY;
            case Message.Released m -> RELEASED;
            case Message.Abilities m -> ABILITIES;
            case Message.Timings m -> TIMINGS;
            case Message.Downtimes m -> DOWNTIMES;
            case Message.Conflict m -> CONFLICT;
            case Message.AskLevel m -> ASK_LEVEL;
            case Message.LevelReply m -> LEVEL_REPLY;
            case Message.Strays m -> STRAYS;
            case Message.Segments m -> SEGMENTS;
            case Message.Proofs m -> PROOFS;
            case Message.SettleNotice m -> SETTLE_NOTICE;
            case Message.Stopping m -> STOPPING;
            case Message.StoppingReply m -> STOPPING_REPLY;
            case Message.Probe m -> PROBE;
            case Message.ProbeReply m -> PROBE_REPLY;
            case Message.Unreachable m -> UNREACHABLE;
            case Message.Findings m -> FINDINGS;
            case Message.AboutClients m -> CLIENTS;
            case Message.Founding.Hello m -> HELLO;
            case Message.Founding.Prepare m -> PREPARE;
            case Message.Founding.Promise m -> PROMISE;
            case Message.Founding.Accept m -> ACCEPT;
            case Message.Founding.Accepted m -> ACCEPTED;
            case Message.Founding.Rejected m -> REJECTED;
            case Message.Founding.Chosen m -> CHOSEN;
            case Message.Recovery.Ask m -> RECOVERY_ASK;
            case Message.Recovery.Answer m -> RECOVERY_ANSWER;
            case Message.Recovery.Replaced m -> REPLACED;
            case Message.Recovery.Noted m -> REPLACED_NOTED;
            case Message.AskState m -> ASK_STATE;
            case Message.StateReply m -> STATE_REPLY;
        };
    }

    static MessageType ofCode(int code, int offset) throws PacketFormatException {
        for (MessageType type : ALL) {
            if (type.code == code) {
                return type;
            }
        }
        throw new PacketFormatException("unknown message type " + code, offset);
    }

    /** The byte in the datagram, 1 to 255. */
    public int code() {
        return code;
    }

    /** Its name in metrics. */
    public String label() {
        return label;
    }
}
