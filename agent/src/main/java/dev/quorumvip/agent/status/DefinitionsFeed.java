package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.VipStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Learns which VIPs exist and which of them this node may hold, from its replica of the log or, if it has none, from
 * the leader.
 */
public final class DefinitionsFeed {
    private static final Logger LOG = LoggerFactory.getLogger(DefinitionsFeed.class);

    /**
     * How often a spare, which has no replica, asks the leader while the log grows. It learns of a new VIP that late.
     */
    private static final Duration ASK_EVERY = Duration.ofSeconds(1);

    /**
     * Spares take turns to ask for the members, about so many in each round. The others ask for the definitions alone. So the
     * leader's work grows with the members, and not with their square.
     */
    private static final int TURNS_IN_A_ROUND = 10;

    /** Is told of each change. */
    @FunctionalInterface
    public interface Learner {
        /**
         * Called when the definitions have changed.
         *
         * @param known the VIPs that this node may hold
         * @param all the definitions of all VIPs
         * @param upTo the number of the newest definition
         */
        void learn(SortedMap<String, Defined> known, SortedMap<String, VipDefinition> all, long upTo);
    }

    private final NodeId self;
    private final AgentLoop loop;
    private final Consensus consensus;
    private final Learner learner;
    private final Consumer<Set<MacAddress>> others;
    private final LongSupplier votersIndex;
    private long seen = -1;
    private int seenVips;
    private Map<String, String> seenLabels = Map.of();
    private String seenName = "";
    private boolean asking;
    private volatile Consumer<View> leaderViews = view -> {};

    /** The log index of the leader's last answer; 0 if it named none. */
    private long answerIndex;

    /** The members in the last answer that had them, and its log index. */
    private List<MemberStatus> members = List.of();

    private long membersIndex;
    private long rounds;

    /** What the learner was told last, if that came from the leader. */
    private @Nullable Definitions fromLeader;

    /**
     * @param votersIndex the highest log index that a voter has reported to this node
     * @param others is given the other members' MAC addresses if this node has no replica
     */
    public DefinitionsFeed(
            NodeId self,
            AgentLoop loop,
            Consensus consensus,
            LongSupplier votersIndex,
            Learner learner,
            Consumer<Set<MacAddress>> others) {
        this.self = self;
        this.loop = loop;
        this.consensus = consensus;
        this.votersIndex = votersIndex;
        this.learner = learner;
        this.others = others;
    }

    /** Adds a listener for each answer of the leader, which any thread may pass on. */
    public void onLeaderView(Consumer<View> listener) {
        leaderViews = leaderViews.andThen(listener);
    }

    /** From now on, asks the leader whenever the log has grown and this node has no replica. */
    public void start() {
        loop.every(ASK_EVERY, this::askIfNeeded);
    }

    /** This node's replica has applied new entries. */
    public void observe(ClusterState state) {
        SortedMap<String, String> labels =
                state.member(self).map(Member::labels).orElseGet(TreeMap::new);
        String name = state.member(self).map(Member::name).orElse("");
        if (!state.founded()
                || (state.lastDefinition() == seen
                        && state.vips().size() == seenVips
                        && labels.equals(seenLabels)
                        && name.equals(seenName))) {
            return;
        }
        answerIndex = 0;
        membersIndex = 0;
        members = List.of();
        fromLeader = null;
        seenLabels = labels;
        seenName = name;
        seen = state.lastDefinition();
        seenVips = state.vips().size();
        SortedMap<String, Defined> known = new TreeMap<>();
        SortedMap<String, VipDefinition> all = new TreeMap<>();
        for (Vip vip : state.vips().values()) {
            if (!vip.deleted()) {
                all.put(vip.name(), vip.definition());
                if (vip.definition().selects(name, labels)) {
                    known.put(vip.name(), new Defined(vip.number(), vip.definition()));
                }
            }
        }
        learner.learn(known, all, seen);
    }

    /** The members' addresses, by this node's replica or the leader's last answer. */
    public Map<NodeId, ClusterAddress> memberAddresses() {
        ClusterState state = consensus.applied().state();
        return state.founded()
                ? state.members().values().stream().collect(Collectors.toMap(Member::id, Member::address))
                : members.stream()
                        .collect(Collectors.toMap(m -> new NodeId(m.id()), m -> ClusterAddress.parse(m.address())));
    }

    private void askIfNeeded() {
        boolean withMembers = (self.value() + rounds++) % Math.max(1, members.size() / TURNS_IN_A_ROUND) == 0;
        long known = withMembers ? membersIndex : answerIndex;
        boolean current = known > 0 && known >= votersIndex.getAsLong();
        if (asking || current || consensus.applied().state().founded()) {
            return;
        }
        asking = true;
        byte[] question = withMembers ? new byte[0] : DefinitionsQuery.question();
        List<MemberStatus> former = members;
        // The answer is read on the thread that receives it. The first one takes longer than a lease on a slow machine.
        loop.whenDone(consensus.query(question).thenApply(bytes -> read(bytes, former)), (answer, failure) -> {
            asking = false;
            if (failure == null && !consensus.applied().state().founded()) {
                answer.ifPresent(read -> learn(read, withMembers));
            }
        });
    }

    private void learn(Answer answer, boolean withMembers) {
        answerIndex = answer.logIndex();
        members = answer.members();
        if (withMembers) {
            membersIndex = answerIndex;
        }
        others.accept(answer.macs());
        Definitions now = answer.definitions();
        if (!now.equals(fromLeader)) {
            fromLeader = now;
            seen = -1;
            learner.learn(now.known(), now.all(), now.upTo());
        }
    }

    /** Any thread may call it. */
    private Optional<Answer> read(byte[] answer, List<MemberStatus> former) {
        try {
            View view = Json.read(answer, View.class);
            if (view.members().isEmpty()) {
                view = new View(view.vips(), former, view.rebalancing(), view.featureLevel(), view.logIndex());
            }
            leaderViews.accept(view);
            Set<MacAddress> macs = view.members().stream()
                    .filter(member -> member.id() != self.value())
                    .flatMap(member -> member.macs().stream())
                    .map(MacAddress::parse)
                    .collect(Collectors.toSet());
            return Optional.of(new Answer(view.logIndex(), definitions(view), view.members(), macs));
        } catch (IOException | RuntimeException e) {
            LOG.atWarn().addKeyValue("reason", e.getMessage()).log("cannot read the definitions that the leader sent");
            return Optional.empty();
        }
    }

    private Definitions definitions(View view) {
        Optional<MemberStatus> own = view.members().stream()
                .filter(member -> member.id() == self.value())
                .findFirst();
        String name = own.map(MemberStatus::name).orElse("");
        SortedMap<String, String> labels =
                own.map(member -> new TreeMap<>(member.labels())).orElseGet(TreeMap::new);
        SortedMap<String, Defined> known = new TreeMap<>();
        SortedMap<String, VipDefinition> all = new TreeMap<>();
        long upTo = 0;
        for (VipStatus vip : view.vips()) {
            upTo = Math.max(upTo, vip.revision());
            if (DefinitionReader.read(Json.tree(vip.spec())) instanceof Reading.Read(var definition)) {
                all.put(vip.name(), definition);
                if (definition.selects(name, labels)) {
                    known.put(vip.name(), new Defined(new DefinitionNumber(vip.revision()), definition));
                }
            }
        }
        return new Definitions(known, all, upTo);
    }

    /** @param macs the other members' MAC addresses */
    private record Answer(long logIndex, Definitions definitions, List<MemberStatus> members, Set<MacAddress> macs) {}

    /** See {@link Learner#learn}. */
    private record Definitions(SortedMap<String, Defined> known, SortedMap<String, VipDefinition> all, long upTo) {}
}
