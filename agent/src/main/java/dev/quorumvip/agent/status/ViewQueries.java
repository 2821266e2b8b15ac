package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.spare.StateCopy;
import dev.quorumvip.agent.quorum.spare.StateQuery;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets spares learn definitions in a cluster that still has agents of feature level 5. Those lack {@link StateQuery}, and use the
 * status view instead. The query {@code definitions} returns the view without members, and any other query the whole view.
 *
 * <p>Delete this class when level 5 is no longer supported, and let {@link StateCopy} send the {@link StateQuery} itself.
 */
public final class ViewQueries implements StateCopy.Source {
    private static final byte[] DEFINITIONS = "definitions".getBytes(StandardCharsets.US_ASCII);

    /** The whole view is expensive, so only about this many spares ask for it in each round. */
    private static final int TURNS_IN_A_ROUND = 10;

    private final NodeId self;
    private final UUID clusterId;
    private final Map<String, String> configuredLabels;
    private final Consensus consensus;
    private long rounds;

    /** The last state that was converted from a view. It is incomplete, so no delta can be applied to it. */
    private volatile @Nullable Applied converted;

    private volatile long membersIndex;

    public ViewQueries(NodeId self, UUID clusterId, Map<String, String> configuredLabels, Consensus consensus) {
        this.self = self;
        this.clusterId = clusterId;
        this.configuredLabels = configuredLabels;
        this.consensus = consensus;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Optional<CompletableFuture<Applied>> fetch(Applied known, long votersIndex) {
        boolean fromView = known == converted;
        int turns = Math.max(1, known.state().members().size() / TURNS_IN_A_ROUND);
        boolean whole = !fromView || (self.value() + rounds++) % turns == 0;
        if ((fromView && whole ? membersIndex : known.index()) >= votersIndex) {
            return Optional.empty();
        }
        byte[] question = whole ? StateQuery.question(fromView ? StateCopy.EMPTY : known) : DEFINITIONS;
        return Optional.of(consensus
                .query(question)
                .thenApply(answer -> isView(answer) ? convert(answer, known) : StateQuery.read(known, answer)));
    }

    private static boolean isView(byte[] answer) {
        return !new String(answer, 0, Math.min(answer.length, 5), StandardCharsets.US_ASCII).equals("{\"v\":");
    }

    private Applied convert(byte[] answer, Applied before) {
        View view;
        try {
            view = Json.read(answer, View.class);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (view.logIndex() < before.index()) {
            return before;
        }
        ClusterState known = before.state();
        SortedMap<NodeId, Member> members = new TreeMap<>();
        SortedMap<NodeId, ClusterAddress> voters = new TreeMap<>();
        for (MemberStatus status : view.members()) {
            Member member = member(status);
            members.put(member.id(), member);
            if (status.role() == Role.VOTER) {
                voters.put(member.id(), member.address());
            }
        }
        boolean whole = !members.isEmpty();
        Map<String, NodeId> ids = new HashMap<>();
        (whole ? members : known.members()).forEach((id, member) -> ids.put(member.name(), id));
        SortedMap<String, Vip> vips = new TreeMap<>();
        view.vips().forEach(vip -> vips.put(vip.name(), vip(vip, ids)));
        Applied state = new Applied(
                view.logIndex(),
                new ClusterState(
                        Optional.of(clusterId),
                        whole ? members : known.members(),
                        new TreeSet<>(),
                        whole ? Optional.of(new VoterSet(VoterSetVersion.FIRST, voters)) : known.voters(),
                        Optional.empty(),
                        ReconfigurationEpoch.NONE,
                        vips,
                        0,
                        view.rebalancing().always(),
                        view.vips().stream().mapToLong(VipStatus::revision).reduce(known.lastDefinition(), Math::max),
                        vips.values().stream()
                                .flatMap(vip -> vip.assignment().stream())
                                .mapToLong(assignment -> assignment.grant().value())
                                .reduce(known.lastGrant(), Math::max),
                        Optional.of(FeatureLevel.BASE),
                        Optional.empty(),
                        Optional.empty()));
        membersIndex = whole ? view.logIndex() : membersIndex;
        converted = state;
        return state;
    }

    private Member member(MemberStatus m) {
        return new Member(
                new NodeId(m.id()),
                m.name(),
                ClusterAddress.parse(m.address()),
                new TreeMap<>(m.labels()),
                !m.labels().equals(configuredLabels),
                m.macs().stream().map(MacAddress::parse).toList(),
                false,
                m.drained(),
                0,
                false);
    }

    private static Vip vip(VipStatus vip, Map<String, NodeId> ids) {
        if (!(DefinitionReader.read(Json.tree(vip.spec())) instanceof Reading.Read(VipDefinition definition))) {
            throw new IllegalArgumentException("the definition of " + vip.name() + " is invalid");
        }
        Optional<Assignment> assignment = Optional.ofNullable(vip.holder())
                .map(holder -> new Assignment(
                        new SessionId(new NodeId(holder.id()), 1),
                        new GrantNumber(Objects.requireNonNull(holder.grant())),
                        definition.addresses(),
                        definition.interfaceChoice(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
        Optional<VipTransition> move = Optional.ofNullable(vip.lastTransition());
        Optional<Transition> transition = assignment.flatMap(to -> move.map(last -> new Transition(
                Optional.ofNullable(last.from()).map(ids::get),
                to.session().node(),
                TransitionReason.valueOf(last.reason()),
                0,
                Optional.empty())));
        return new Vip(
                vip.name(),
                new DefinitionNumber(vip.revision()),
                definition,
                vip.beingDeleted(),
                assignment,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                vip.transitions(),
                transition,
                // The view does not say which addresses are claimed, and the fence must not block any other.
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The leader's answer to {@code definitions}, which is computed once for each log index. Thread-safe. */
    static final class Definitions {
        private long answeredIndex = -1;
        private byte[] answer = new byte[0];

        /** Empty if the question is another query. */
        Optional<byte[]> answer(byte[] question, long index, Supplier<View> whole) {
            return Arrays.equals(question, DEFINITIONS) ? Optional.of(answer(index, whole)) : Optional.empty();
        }

        private synchronized byte[] answer(long index, Supplier<View> whole) {
            if (answeredIndex < index) {
                View view = whole.get();
                List<VipStatus> vips =
                        view.vips().stream().map(Definitions::withoutMembers).toList();
                answer =
                        Json.bytes(new View(vips, List.of(), view.rebalancing(), view.featureLevel(), view.logIndex()));
                answeredIndex = view.logIndex();
            }
            return answer;
        }

        private static VipStatus withoutMembers(VipStatus vip) {
            return new VipStatus(
                    vip.name(),
                    vip.revision(),
                    vip.addresses(),
                    vip.spec(),
                    vip.state(),
                    vip.holder(),
                    false,
                    List.of(),
                    null,
                    List.of(),
                    null,
                    vip.transitions());
        }
    }
}
