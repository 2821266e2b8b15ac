package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.model.protocol.Message.Founding;
import dev.quorumvip.agent.model.protocol.Message.Recovery;
import java.nio.BufferOverflowException;
import java.util.Optional;

/**
 * The wire format of every {@link Message}: protocol version (1 byte), {@link MessageType#code() type} (1 byte), then the fields
 * of the record in their order.
 *
 * <p>Numbers are big endian and of fixed width; flags are one byte, 0 or 1; durations are nanoseconds in 8 bytes; names are one
 * byte of length and UTF-8; addresses are one byte of length, 4 or 16 bytes, and a port (2 bytes) or a prefix length (1 byte);
 * lists are one byte of count and the items; an optional field is a flag and, if that is 1, the field. A VIP with more than eight
 * addresses has them packed ({@code PackedAddresses}). Each message has exactly one encoding, and nothing else is accepted.
 */
public final class MessageCodec {
    /** The first byte of every message. */
    public static final int PROTOCOL_VERSION = 1;

    /**
     * The maximum message size in bytes. With the encryption overhead and the UDP and IPv6 headers, a message still fits in 1,280
     * bytes, which every IPv6 link carries unfragmented (RFC 8200 §5).
     */
    public static final int MAX_BYTES = 1_180;

    /** The longest {@link Message.JoinReply#detail()} in bytes of UTF-8; the rest is truncated. */
    public static final int MAX_DETAIL_BYTES = 400;

    private MessageCodec() {}

    /**
     * Encodes {@code message} in at most {@link #MAX_BYTES} bytes.
     *
     * @throws IllegalArgumentException if it does not fit, or a value is out of range for its field: a name of more than 255
     *     bytes, a MAC of more than 48 bits, a negative promise. {@link MessagePages} paginates the lists that can grow.
     */
    public static byte[] encode(Message message) {
        FieldWriter out = new FieldWriter(MAX_BYTES);
        MessageType type = MessageType.of(message);
        try {
            out.u8(PROTOCOL_VERSION, "version").u8(type.code(), "type");
            writeFields(out, message);
        } catch (BufferOverflowException e) {
            throw new IllegalArgumentException(type + " does not fit " + MAX_BYTES + " bytes", e);
        }
        return out.bytes();
    }

    /**
     * Decodes a message, which must span all of {@code bytes}.
     *
     * @throws PacketFormatException if the bytes are not a valid message of this protocol version
     */
    public static Message decode(byte[] bytes) throws PacketFormatException {
        if (bytes.length > MAX_BYTES) {
            throw new PacketFormatException(
                    "a message has " + bytes.length + " bytes, more than " + MAX_BYTES, MAX_BYTES);
        }
        FieldReader in = new FieldReader(bytes);
        int version = in.u8("protocol version");
        if (version != PROTOCOL_VERSION) {
            throw new PacketFormatException("unknown protocol version " + version, 0);
        }
        MessageType type = MessageType.ofCode(in.u8("message type"), in.lastField());
        try {
            Message message = readFields(in, type);
            in.end();
            return message;
        } catch (IllegalArgumentException e) {
            throw new PacketFormatException(String.valueOf(e.getMessage()), in.lastField());
        }
    }

    private static void writeFields(FieldWriter out, Message message) {
        if (message instanceof Message.InCluster inCluster) {
            out.uuid(inCluster.clusterId());
        }
        switch (message) {
            case Message.Renew m ->
                out.session(m.session())
                        .i64(m.round())
                        .version(m.version())
                        .duration(m.promise())
                        .flag(m.eligible())
                        .i64(m.raftIncarnation())
                        .u8(m.holdingPages(), "pages of holdings")
                        .list(m.holding(), out::holding, "holdings");
            case Message.Ack m ->
                out.session(m.session()).i64(m.round()).version(m.version()).knowledge(m.known());
            case Message.Refusal m ->
                out.session(m.session())
                        .i64(m.round())
                        .code(WireCodes.REFUSAL_REASON, m.reason())
                        .knowledge(m.known());
            case Message.Notice m -> out.knowledge(m.known());
            case Message.Close m ->
                out.session(m.session()).version(m.version()).flag(m.dryRun());
            case Message.CloseReply m ->
                out.session(m.session())
                        .version(m.version())
                        .flag(m.dryRun())
                        .code(WireCodes.CLOSE_VERDICT, m.verdict());
            case Message.Settle m -> out.version(m.version());
            case Message.SettleReply m -> out.version(m.version()).flag(m.settled());
            case Message.Beacon m -> out.voters(m.voters());
            case Message.Join m -> {
                out.node(m.node()).name(m.name(), "node name").address(m.address());
                // Appended only if present, so that a node without a former identity uses the format of older releases.
                m.former().ifPresent(out::node);
            }
            case Message.JoinReply m ->
                out.node(m.node())
                        .code(WireCodes.JOIN_VERDICT, m.verdict())
                        .optional(m.clusterId(), out::uuid)
                        .optional(m.voters(), out::voters)
                        .text(m.detail(), MAX_DETAIL_BYTES, "detail");
            case Message.Released m -> out.session(m.session()).list(m.grants(), out::givenBack, "grants given back");
            case Message.Abilities m ->
                out.session(m.session())
                        .i64(m.sequence())
                        .u8(m.page(), "page")
                        .u8(m.pages(), "pages")
                        .i64(m.upTo())
                        .list(m.inabilities(), out::inability, "inabilities");
            case Message.Timings m -> out.session(m.session()).list(m.timings(), out::timing, "timings");
            case Message.Downtimes m -> out.session(m.session()).list(m.downtimes(), out::downtime, "downtimes");
            case Message.Conflict m ->
                out.session(m.session()).name(m.vip(), "VIP name").optional(m.claimant(), out::claimant);
            case Message.Sighted m ->
                out.name(m.vip(), "VIP name")
                        .i64(m.grant().value())
                        .ip(m.address())
                        .flag(m.answered());
            case Message.Trial.Ask m ->
                out.i64(m.id())
                        .name(m.vip(), "VIP name")
                        .u8(m.page(), "page")
                        .u8(m.pages(), "pages")
                        .text(m.text(), Message.Trial.Ask.LONGEST_TEXT, "definition");
            case Message.Trial.Reply m ->
                out.i64(m.id())
                        .optional(
                                m.objection(),
                                why -> out.code(WireCodes.OBJECTION, why.cause())
                                        .text(why.detail(), MAX_DETAIL_BYTES, "reason"));
            case Message.AskLevel m -> out.level(m.level());
            case Message.LevelReply m ->
                out.i64(m.epoch()).level(m.told()).level(m.readable()).flag(m.restarted());
            case Message.Segments m -> out.session(m.session()).list(m.segments(), out::segment, "segments");
            case Message.Proofs m -> out.session(m.session()).proof(m.proof());
            case Message.Strays m -> out.session(m.session()).list(m.strays(), out::stray, "strays");
            case Message.SettleNotice m -> out.version(m.version()).duration(m.within());
            case Message.Stopping m -> out.i64(m.epoch());
            case Message.StoppingReply m -> out.flag(m.stays()).flag(m.dismissed());
            case Message.Probe m -> out.address(m.replyTo());
            case Message.ProbeReply m -> out.flag(m.listening());
            case Message.Unreachable m -> out.list(m.tcp(), out::node, "nodes").list(m.udp(), out::node, "nodes");
            case Message.Findings m ->
                out.session(m.session())
                        .u8(m.count(), "count")
                        .u8(m.index(), "index")
                        .optional(m.finding(), out::finding);
            case Message.AboutClients m -> ClientCodec.write(out, m.body());
            case Founding.Hello m -> out.node(m.node()).address(m.address());
            case Founding.Prepare m -> out.ballot(m.ballot());
            case Founding.Promise m -> out.ballot(m.ballot()).optional(m.accepted(), out::accepted);
            case Founding.Accept m -> out.ballot(m.ballot()).founder(m.founder());
            case Founding.Accepted m -> out.ballot(m.ballot());
            case Founding.Rejected m -> out.ballot(m.ballot()).ballot(m.promised());
            case Founding.Chosen m -> out.founder(m.founder());
            case Recovery.Ask m -> out.uuid(m.clusterId());
            case Recovery.Answer m ->
                out.uuid(m.clusterId())
                        .flag(m.quorum())
                        .i64(m.logIndex())
                        .i64(m.digest())
                        .optional(m.voters(), out::voters);
            case Recovery.Replaced m ->
                out.uuid(m.clusterId())
                        .uuid(m.by().id())
                        .i64(m.by().atEpochMillis())
                        .address(m.by().founder());
            case Recovery.Noted m -> out.uuid(m.clusterId()).uuid(m.successor());
            case Recovery.History m -> out.uuid(m.clusterId()).list(m.history(), out::generation, "generations");
            case Recovery.HistoryReply m ->
                out.uuid(m.clusterId()).node(m.about()).optional(m.seen(), out::generation);
            case Recovery.RolledBack m -> out.uuid(m.clusterId());
            case Message.Rotation.Ask m -> out.i64(m.nonce()).i64(m.secretId());
            case Message.Rotation.Answer m -> out.i64(m.nonce()).i64(m.secretId());
            case Message.AskState m -> out.uuid(m.clusterId());
            case Message.StateReply m -> out.code(WireCodes.PEER_STATE, m.state());
        }
    }

    /**
     * Arguments are evaluated from left to right (JLS §15.12.4.2), so each constructor call reads its fields in order.
     */
    private static Message readFields(FieldReader in, MessageType type) throws PacketFormatException {
        return switch (type) {
            case RENEW ->
                new Message.Renew(
                        in.uuid("cluster id"),
                        in.session(),
                        in.i64("round"),
                        in.version(),
                        in.duration("promise"),
                        in.flag("eligible"),
                        in.i64("raft incarnation"),
                        in.atLeastOne("pages of holdings"),
                        in.list("holdings", in::holding));
            case ACK ->
                new Message.Ack(in.uuid("cluster id"), in.session(), in.i64("round"), in.version(), in.knowledge());
            case REFUSAL ->
                new Message.Refusal(
                        in.uuid("cluster id"),
                        in.session(),
                        in.i64("round"),
                        in.code(WireCodes.REFUSAL_REASON),
                        in.knowledge());
            case NOTICE -> new Message.Notice(in.uuid("cluster id"), in.knowledge());
            case CLOSE -> new Message.Close(in.uuid("cluster id"), in.session(), in.version(), in.flag("dry run"));
            case CLOSE_REPLY ->
                new Message.CloseReply(
                        in.uuid("cluster id"),
                        in.session(),
                        in.version(),
                        in.flag("dry run"),
                        in.code(WireCodes.CLOSE_VERDICT));
            case SETTLE -> new Message.Settle(in.uuid("cluster id"), in.version());
            case SETTLE_REPLY -> new Message.SettleReply(in.uuid("cluster id"), in.version(), in.flag("settled"));
            case BEACON -> new Message.Beacon(in.uuid("cluster id"), in.voters());
            case JOIN ->
                new Message.Join(
                        in.node("node"),
                        in.name("node name"),
                        in.address("address"),
                        in.atEnd() ? Optional.empty() : Optional.of(in.node("former node")));
            case JOIN_REPLY ->
                new Message.JoinReply(
                        in.node("node"),
                        in.code(WireCodes.JOIN_VERDICT),
                        in.optional("cluster id", () -> in.uuid("cluster id")),
                        in.optional("voters", in::voters),
                        in.text(MAX_DETAIL_BYTES, "detail"));
            case RELEASED ->
                new Message.Released(in.uuid("cluster id"), in.session(), in.list("grants given back", in::givenBack));
            case ABILITIES -> in.abilities();
            case CONFLICT ->
                new Message.Conflict(
                        in.uuid("cluster id"),
                        in.session(),
                        in.name("VIP name"),
                        in.optional("claimant", in::claimant));
            case SIGHTED ->
                new Message.Sighted(
                        in.uuid("cluster id"), in.name("VIP name"), in.grant(), in.ip("address"), in.flag("answered"));
            case TRIAL ->
                new Message.Trial.Ask(
                        in.uuid("cluster id"),
                        in.i64("id"),
                        in.name("VIP name"),
                        in.u8("page"),
                        in.u8("pages"),
                        in.text(Message.Trial.Ask.LONGEST_TEXT, "definition"));
            case TRIAL_REPLY ->
                new Message.Trial.Reply(
                        in.uuid("cluster id"),
                        in.i64("id"),
                        in.optional(
                                "objection",
                                () -> new Message.Objection(
                                        in.code(WireCodes.OBJECTION), in.text(MAX_DETAIL_BYTES, "reason"))));
            case SEGMENTS ->
                new Message.Segments(in.uuid("cluster id"), in.session(), in.list("segments", in::segment));
            case PROOFS -> new Message.Proofs(in.uuid("cluster id"), in.session(), in.proof());
            case STRAYS -> new Message.Strays(in.uuid("cluster id"), in.session(), in.list("strays", in::stray));
            case TIMINGS -> new Message.Timings(in.uuid("cluster id"), in.session(), in.list("timings", in::timing));
            case DOWNTIMES ->
                new Message.Downtimes(in.uuid("cluster id"), in.session(), in.list("downtimes", in::downtime));
            case ASK_LEVEL -> new Message.AskLevel(in.uuid("cluster id"), in.level());
            case LEVEL_REPLY ->
                new Message.LevelReply(
                        in.uuid("cluster id"), in.i64("epoch"), in.level(), in.level(), in.flag("restarted"));
            case SETTLE_NOTICE -> new Message.SettleNotice(in.uuid("cluster id"), in.version(), in.duration("within"));
            case STOPPING -> new Message.Stopping(in.uuid("cluster id"), in.i64("epoch"));
            case STOPPING_REPLY ->
                new Message.StoppingReply(in.uuid("cluster id"), in.flag("stays"), in.flag("dismissed"));
            case PROBE -> new Message.Probe(in.uuid("cluster id"), in.address("address"));
            case PROBE_REPLY -> new Message.ProbeReply(in.uuid("cluster id"), in.flag("listening"));
            case UNREACHABLE ->
                new Message.Unreachable(
                        in.uuid("cluster id"),
                        in.list("nodes", () -> in.node("node")),
                        in.list("nodes", () -> in.node("node")));
            case FINDINGS ->
                new Message.Findings(
                        in.uuid("cluster id"),
                        in.session(),
                        in.u8("count"),
                        in.u8("index"),
                        in.optional("finding", in::finding));
            case CLIENTS -> new Message.AboutClients(in.uuid("cluster id"), ClientCodec.read(in));
            case HELLO -> new Founding.Hello(in.node("node"), in.address("address"));
            case PREPARE -> new Founding.Prepare(in.ballot());
            case PROMISE -> new Founding.Promise(in.ballot(), in.optional("accepted", in::accepted));
            case ACCEPT -> new Founding.Accept(in.ballot(), in.founder());
            case ACCEPTED -> new Founding.Accepted(in.ballot());
            case REJECTED -> new Founding.Rejected(in.ballot(), in.ballot());
            case CHOSEN -> new Founding.Chosen(in.founder());
            case RECOVERY_ASK -> new Recovery.Ask(in.uuid("cluster id"));
            case RECOVERY_ANSWER ->
                new Recovery.Answer(
                        in.uuid("cluster id"),
                        in.flag("quorum"),
                        in.i64("log index"),
                        in.i64("digest"),
                        in.optional("voters", in::voters));
            case REPLACED ->
                new Recovery.Replaced(
                        in.uuid("cluster id"),
                        new RecoveredCluster(in.uuid("successor"), in.i64("time"), in.address("founder address")));
            case HISTORY -> new Recovery.History(in.uuid("cluster id"), in.list("generations", in::generation));
            case HISTORY_REPLY ->
                new Recovery.HistoryReply(
                        in.uuid("cluster id"), in.node("node"), in.optional("generation", in::generation));
            case ROLLED_BACK -> new Recovery.RolledBack(in.uuid("cluster id"));
            case ASK_SECRET -> new Message.Rotation.Ask(in.i64("nonce"), in.i64("secret id"));
            case SECRET_REPLY -> new Message.Rotation.Answer(in.i64("nonce"), in.i64("secret id"));
            case ASK_STATE -> new Message.AskState(in.uuid("cluster id"));
            case STATE_REPLY -> new Message.StateReply(in.code(WireCodes.PEER_STATE));
            case REPLACED_NOTED -> new Recovery.Noted(in.uuid("cluster id"), in.uuid("successor"));
        };
    }
}
