package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.protocol.Message.AcceptedFounder;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Ballot;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.protocol.Message.Founder;
import dev.quorumvip.agent.model.protocol.Message.Founding;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Messages with every field drawn at random from all it may be. */
public final class RandomMessages {
    private static final String[] CHARACTERS = {"a", "z", "-", ".", "0", "ü", "€", "\u0000", "\uD83D\uDE00", "\uFFFF"};

    private final RandomGenerator random;

    public RandomMessages(RandomGenerator random) {
        this.random = random;
    }

    public Message any() {
        MessageType[] types = MessageType.values();
        return of(types[random.nextInt(types.length)]);
    }

    public Message of(MessageType type) {
        return switch (type) {
            case RENEW ->
                new Message.Renew(
                        uuid(),
                        session(),
                        anyLong(),
                        version(),
                        duration(),
                        random.nextBoolean(),
                        anyLong(),
                        1 + random.nextInt(255),
                        some(20, this::holding).toList());
            case ACK -> new Message.Ack(uuid(), session(), anyLong(), version(), knowledge());
            case REFUSAL -> new Message.Refusal(uuid(), session(), anyLong(), one(RefusalReason.values()), knowledge());
            case NOTICE -> new Message.Notice(uuid(), knowledge());
            case CLOSE -> new Message.Close(uuid(), session(), version(), random.nextBoolean());
            case CLOSE_REPLY ->
                new Message.CloseReply(uuid(), session(), version(), random.nextBoolean(), one(CloseVerdict.values()));
            case SETTLE -> new Message.Settle(uuid(), version());
            case SETTLE_REPLY -> new Message.SettleReply(uuid(), version(), random.nextBoolean());
            case BEACON -> new Message.Beacon(uuid(), voters());
            case JOIN ->
                new Message.Join(
                        node(), text(20), address(), random.nextBoolean() ? Optional.of(node()) : Optional.empty());
            case JOIN_REPLY ->
                new Message.JoinReply(
                        node(), one(JoinVerdict.values()), maybe(this::uuid), maybe(this::voters), text(80));
            case RELEASED ->
                new Message.Released(
                        uuid(), session(), some(20, this::givenBack).toList());
            case ABILITIES -> abilities();
            case CONFLICT -> new Message.Conflict(uuid(), session(), text(12), maybe(this::claimant));
            case SEGMENTS ->
                new Message.Segments(
                        uuid(),
                        session(),
                        some(20, () -> new Message.SegmentReach(text(3), one(Message.Reach.values())))
                                .toList());
            case PROOFS ->
                new Message.Proofs(
                        uuid(),
                        session(),
                        new Proof(
                                one(DiskState.values()),
                                duration(),
                                random.nextBoolean(),
                                maybe(this::duration),
                                duration(),
                                duration(),
                                some(7, () -> new Proof.RoundTrip(node(), duration()))
                                        .toList()));
            case STRAYS ->
                new Message.Strays(
                        uuid(),
                        session(),
                        some(20, () -> new Message.Stray(vipAddress(), text(3))).toList());
            case TIMINGS ->
                new Message.Timings(uuid(), session(), some(20, this::timing).toList());
            case SIGHTED ->
                new Message.Sighted(
                        uuid(), text(12), timing().grant(), address().ip(), random.nextBoolean());
            case TRIAL -> new Message.Trial.Ask(uuid(), anyLong(), text(12), random.nextInt(3), 3, text(40));
            case TRIAL_REPLY ->
                new Message.Trial.Reply(
                        uuid(),
                        anyLong(),
                        maybe(() -> new Message.Objection(one(Message.Objection.Cause.values()), text(40))));
            case DOWNTIMES ->
                new Message.Downtimes(
                        uuid(),
                        session(),
                        some(20, () -> new Message.Downtime(timing().grant(), duration()))
                                .toList());
            case ASK_LEVEL -> new Message.AskLevel(uuid(), level());
            case LEVEL_REPLY -> new Message.LevelReply(uuid(), anyLong(), level(), level(), random.nextBoolean());
            case SETTLE_NOTICE -> new Message.SettleNotice(uuid(), version(), duration());
            case STOPPING -> new Message.Stopping(uuid(), anyLong());
            case STOPPING_REPLY -> new Message.StoppingReply(uuid(), random.nextBoolean(), random.nextBoolean());
            case PROBE -> new Message.Probe(uuid(), address());
            case PROBE_REPLY -> new Message.ProbeReply(uuid(), random.nextBoolean());
            case UNREACHABLE ->
                new Message.Unreachable(
                        uuid(),
                        some(20, this::node).toList(),
                        some(20, this::node).toList());
            case FINDINGS ->
                new Message.Findings(uuid(), session(), random.nextInt(256), random.nextInt(256), maybe(this::finding));
            case CLIENTS -> new Message.AboutClients(uuid(), aboutClients());
            case HELLO -> new Founding.Hello(node(), address());
            case PREPARE -> new Founding.Prepare(ballot());
            case PROMISE -> new Founding.Promise(ballot(), maybe(() -> new AcceptedFounder(ballot(), founder())));
            case ACCEPT -> new Founding.Accept(ballot(), founder());
            case ACCEPTED -> new Founding.Accepted(ballot());
            case REJECTED -> new Founding.Rejected(ballot(), ballot());
            case CHOSEN -> new Founding.Chosen(founder());
            case RECOVERY_ASK -> new Message.Recovery.Ask(uuid());
            case RECOVERY_ANSWER ->
                new Message.Recovery.Answer(uuid(), random.nextBoolean(), anyLong(), anyLong(), maybe(this::voters));
            case REPLACED -> new Message.Recovery.Replaced(uuid(), new RecoveredCluster(uuid(), anyLong(), address()));
            case HISTORY -> new Message.Recovery.History(uuid(), List.of(new DiskGeneration(anyLong(), anyLong())));
            case HISTORY_REPLY ->
                new Message.Recovery.HistoryReply(
                        uuid(),
                        node(),
                        Optional.of(new DiskGeneration(anyLong(), anyLong())).filter(any -> random.nextBoolean()));
            case ROLLED_BACK -> new Message.Recovery.RolledBack(uuid());
            case ASK_SECRET -> new Message.Rotation.Ask(random.nextLong(), random.nextLong());
            case SECRET_REPLY -> new Message.Rotation.Answer(random.nextLong(), random.nextLong());
            case ASK_STATE -> new Message.AskState(uuid());
            case STATE_REPLY ->
                new Message.StateReply(WireCodes.PEER_STATE
                        .byCode()
                        .get(random.nextInt(WireCodes.PEER_STATE.byCode().size())));
            case REPLACED_NOTED -> new Message.Recovery.Noted(uuid(), uuid());
        };
    }

    private ClientMessage aboutClients() {
        int most = ClientMessage.MOST_ADDRESSES;
        return switch (random.nextInt(6)) {
            case 0 -> new ClientMessage.ListPage(anyLong(), anyLong(), random.nextInt(300), 300, clientPage());
            case 1 -> new ClientMessage.ListStored(anyLong(), anyLong());
            case 2 ->
                new ClientMessage.AskClients(anyLong(), some(most, this::ip).toList());
            case 3 -> new ClientMessage.FormerClients(clientPage());
            case 4 ->
                new ClientMessage.AskLocations(
                        anyLong(), some(most, this::released).toList());
            default -> new ClientMessage.Locations(some(most, this::location).toList());
        };
    }

    private ClientPage clientPage() {
        byte[] bytes = new byte[random.nextInt(ClientPage.MAX_BYTES + 1)];
        random.nextBytes(bytes);
        return new ClientPage(bytes);
    }

    private ClientMessage.Released released() {
        return new ClientMessage.Released(ip(), anyLong());
    }

    private ClientMessage.Location location() {
        return new ClientMessage.Location(released(), one(ClientMessage.Fate.values()), maybe(this::address));
    }

    private FeatureLevel level() {
        return new FeatureLevel(1 + random.nextInt(255));
    }

    /** Often a value at an edge: 0, −1, or a single bit. */
    private long anyLong() {
        return switch (random.nextInt(4)) {
            case 0 -> random.nextInt(3) - 1;
            case 1 -> 1L << random.nextInt(Long.SIZE);
            default -> random.nextLong();
        };
    }

    private long positive() {
        return Math.max(1, anyLong() & Long.MAX_VALUE);
    }

    private UUID uuid() {
        return new UUID(anyLong(), anyLong());
    }

    private NodeId node() {
        return new NodeId(Math.max(1, anyLong() & NodeId.MAX_VALUE));
    }

    private SessionId session() {
        return new SessionId(node(), positive());
    }

    private VoterSetVersion version() {
        return new VoterSetVersion(positive());
    }

    private InetAddress ip() {
        byte[] bytes = new byte[random.nextBoolean() ? 4 : 16];
        random.nextBytes(bytes);
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private ClusterAddress address() {
        return new ClusterAddress(ip(), random.nextInt(1, 65_536));
    }

    private VoterSet voters() {
        SortedMap<NodeId, ClusterAddress> members = new TreeMap<>();
        int count = random.nextInt(1, 8);
        while (members.size() < count) {
            members.put(node(), address());
        }
        return new VoterSet(version(), members);
    }

    private Holding holding() {
        return new Holding(new GrantNumber(positive()), anyLong() & 0xffff_ffff_ffffL, text(3), anyLong());
    }

    private Message.Abilities abilities() {
        int pages = 1 + random.nextInt(Message.Abilities.MOST_PAGES);
        List<Message.Inability> inabilities = some(
                        30,
                        () -> new Message.Inability(
                                new DefinitionNumber(positive()), one(Message.InabilityReason.values())))
                .toList();
        return new Message.Abilities(
                uuid(), session(), anyLong(), random.nextInt(pages), pages, anyLong(), inabilities);
    }

    private Duration duration() {
        return Duration.ofNanos(anyLong() & Long.MAX_VALUE);
    }

    private GivenBack givenBack() {
        return new GivenBack(text(12), new GrantNumber(positive()), one(TransitionReason.values()));
    }

    private Timing timing() {
        return new Timing(new GrantNumber(positive()), duration(), maybe(this::duration));
    }

    private AssignedVip assignedVip() {
        List<VipAddress> addresses = Stream.concat(Stream.of(vipAddress()), some(3, this::vipAddress))
                .toList();
        List<InetAddress> added = addresses.stream()
                .map(VipAddress::ip)
                .distinct()
                .skip(1)
                .filter(ip -> random.nextBoolean())
                .toList();
        return new AssignedVip(
                text(12),
                new GrantNumber(positive()),
                addresses,
                InterfaceChoice.of(List.of("", "eth0", "e?h*", "/subnet").get(random.nextInt(4)))
                        .except(
                                random.nextInt(4) == 0
                                        ? Map.of(addresses.getLast().ip(), InterfaceChoice.of("eth1"))
                                        : Map.of()),
                random.nextBoolean(),
                maybe(() -> one(ConflictPolicy.values())),
                maybe(() ->
                        new Message.Amended(new DefinitionNumber(positive()), added, one(ConflictPolicy.values()))));
    }

    private Finding finding() {
        return Finding.of(one(Severity.values()), text(10), text(90), text(90))
                .forVips(some(Message.Findings.MOST_VIPS, () -> text(15)).toList());
    }

    private Claimant claimant() {
        return new Claimant(ip(), anyLong() & 0xffff_ffff_ffffL, one(ConflictKind.values()));
    }

    private VipAddress vipAddress() {
        InetAddress ip = ip();
        return new VipAddress(ip, random.nextInt(ip.getAddress().length * Byte.SIZE + 1));
    }

    private Knowledge knowledge() {
        return new Knowledge(
                node(),
                anyLong(),
                maybe(this::node),
                voters(),
                one(MemberState.values()),
                anyLong(),
                some(8, this::assignedVip).toList());
    }

    private Ballot ballot() {
        return new Ballot(anyLong(), node());
    }

    private Founder founder() {
        return new Founder(node(), address(), uuid());
    }

    private String text(int maxCharacters) {
        StringBuilder text = new StringBuilder();
        some(maxCharacters, () -> one(CHARACTERS)).forEach(text::append);
        return text.toString();
    }

    private <T> T one(T[] values) {
        return values[random.nextInt(values.length)];
    }

    private <T> Optional<T> maybe(Supplier<T> value) {
        return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
    }

    private <T> Stream<T> some(int most, Supplier<T> value) {
        return IntStream.range(0, random.nextInt(most + 1)).mapToObj(i -> value.get());
    }
}
