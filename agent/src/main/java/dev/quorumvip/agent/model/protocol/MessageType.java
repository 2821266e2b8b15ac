package dev.quorumvip.agent.model.protocol;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The kinds of {@link Message}, and the byte that names each in a datagram. A code never changes its meaning. */
public enum MessageType {
    RENEW(1, Message.Renew.class),
    ACK(2, Message.Ack.class),
    REFUSAL(3, Message.Refusal.class),
    NOTICE(4, Message.Notice.class),
    CLOSE(5, Message.Close.class),
    CLOSE_REPLY(6, Message.CloseReply.class),
    SETTLE(7, Message.Settle.class),
    SETTLE_REPLY(8, Message.SettleReply.class),
    BEACON(9, Message.Beacon.class),
    JOIN(10, Message.Join.class),
    JOIN_REPLY(11, Message.JoinReply.class),
    RELEASED(12, Message.Released.class),
    ABILITIES(14, Message.Abilities.class),
    TIMINGS(13, Message.Timings.class),
    CONFLICT(15, Message.Conflict.class),
    ASK_LEVEL(16, Message.AskLevel.class),
    LEVEL_REPLY(17, Message.LevelReply.class),
    STRAYS(18, Message.Strays.class),
    PROOFS(19, Message.Proofs.class),
    DOWNTIMES(22, Message.Downtimes.class),
    SEGMENTS(23, Message.Segments.class),
    SETTLE_NOTICE(24, Message.SettleNotice.class),
    STOPPING(25, Message.Stopping.class),
    STOPPING_REPLY(26, Message.StoppingReply.class),
    PROBE(27, Message.Probe.class),
    PROBE_REPLY(28, Message.ProbeReply.class),
    UNREACHABLE(29, Message.Unreachable.class),
    FINDINGS(31, Message.Findings.class),
    SIGHTED(70, Message.Sighted.class),
    TRIAL(71, Message.Trial.Ask.class),
    TRIAL_REPLY(72, Message.Trial.Reply.class),
    CLIENTS(30, Message.AboutClients.class),
    HELLO(32, Message.Founding.Hello.class),
    PREPARE(33, Message.Founding.Prepare.class),
    PROMISE(34, Message.Founding.Promise.class),
    ACCEPT(35, Message.Founding.Accept.class),
    ACCEPTED(36, Message.Founding.Accepted.class),
    REJECTED(37, Message.Founding.Rejected.class),
    CHOSEN(38, Message.Founding.Chosen.class),
    RECOVERY_ASK(48, Message.Recovery.Ask.class),
    RECOVERY_ANSWER(49, Message.Recovery.Answer.class),
    REPLACED(50, Message.Recovery.Replaced.class),
    REPLACED_NOTED(51, Message.Recovery.Noted.class),
    HISTORY(52, Message.Recovery.History.class),
    HISTORY_REPLY(53, Message.Recovery.HistoryReply.class),
    ROLLED_BACK(54, Message.Recovery.RolledBack.class),
    ASK_STATE(56, Message.AskState.class),
    STATE_REPLY(57, Message.StateReply.class),
    ASK_SECRET(60, Message.Rotation.Ask.class),
    SECRET_REPLY(61, Message.Rotation.Answer.class);

    private static final MessageType[] ALL = values();

    private static final Map<Class<?>, MessageType> BY_CLASS = new HashMap<>();

    static {
        for (MessageType type : ALL) {
            BY_CLASS.put(type.recordClass, type);
        }
    }

    private final int code;
    private final Class<? extends Message> recordClass;
    private final String label = name().toLowerCase(Locale.ROOT);

    MessageType(int code, Class<? extends Message> recordClass) {
        this.code = code;
        this.recordClass = recordClass;
    }

    /** Which kind {@code message} is. */
    public static MessageType of(Message message) {
        return Objects.requireNonNull(BY_CLASS.get(message.getClass()), "a message without a type");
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
