package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.UnitClaims;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster's user-defined state, as one node last knew it. No quorum confirms that it is current.
 *
 * @param logIndex the last log entry that this state reflects
 * @param level the cluster's feature level
 * @param keptEven how many VIPs may move at once to keep them spread evenly; 0 if disabled
 * @param vips sorted by name
 * @param voterSetVersion the version of the voters among {@code members}; 0 if it is not known
 * @param labels this node's labels, if they were set from outside its configuration
 * @param drained whether this node is drained
 * @param lastNumber the highest grant number or revision that this node has seen; empty if it is not known
 * @param unitStopMillis the longest stop time of units in the cluster; empty if it has had none
 */
public record SavedDefinitions(
        UUID clusterId,
        long logIndex,
        int level,
        int keptEven,
        List<Vip> vips,
        long voterSetVersion,
        List<Member> members,
        Optional<Map<String, String>> labels,
        boolean drained,
        @LeftOutWhenEmpty Optional<Long> lastNumber,
        @LeftOutWhenEmpty Optional<Long> unitStopMillis) {
    /** A copy is not rewritten for each grant, so its {@code lastNumber} may lag by this much. */
    private static final long NUMBER_LAG = 1_000;

    public SavedDefinitions {
        vips = List.copyOf(vips);
        members = List.copyOf(members);
    }

    /** @param spec the definition, as the JSON of the REST API */
    public record Vip(String name, long revision, String spec) {
        public static Vip of(String name, long revision, VipSpec spec) {
            return new Vip(name, revision, new String(Json.bytes(spec), StandardCharsets.UTF_8));
        }

        public VipSpec parsed() {
            try {
                return Json.read(spec.getBytes(StandardCharsets.UTF_8), VipSpec.class);
            } catch (IOException e) {
                throw new UncheckedIOException("the saved virtual IP " + name + " cannot be read", e);
            }
        }

        public VipDefinition definition() {
            return switch (DefinitionReader.read(Json.tree(parsed()))) {
                case Reading.Read(VipDefinition definition) -> definition;
                case Reading.Wrong(var problems) ->
                    throw new IllegalStateException("the saved virtual IP " + name + " is invalid: "
                            + problems.stream().map(Object::toString).collect(Collectors.joining("; ")));
            };
        }
    }

    /** @param nodeId empty in a copy from a release that did not store it */
    public record Member(
            String name,
            ClusterAddress address,
            boolean voter,
            @LeftOutWhenEmpty Optional<Long> nodeId) {}

    /** Extracts the definitions from a replica of the log. */
    public static SavedDefinitions of(UUID clusterId, NodeId self, Applied applied) {
        ClusterState state = applied.state();
        var own = state.member(self);
        return new SavedDefinitions(
                clusterId,
                applied.index(),
                state.level().value(),
                state.keptEven(),
                state.vips().values().stream()
                        .filter(vip -> !vip.deleted())
                        .map(vip -> Vip.of(vip.name(), vip.number().value(), DefinitionWriter.write(vip.definition())))
                        .toList(),
                state.voters().map(voters -> voters.version().value()).orElse(0L),
                state.members().values().stream()
                        .map(m -> new Member(m.name(), m.address(), state.isVoter(m.id()), Optional.of(m.id().value())))
                        .toList(),
                own.filter(m -> m.labelled()).map(m -> m.labels()),
                own.filter(m -> m.drained()).isPresent(),
                Optional.of(Math.max(state.lastGrant(), state.lastDefinition())),
                state.units().map(UnitClaims::longestStopMillis));
    }

    /** The newer of the cluster's definitions in a node's log and in its saved copy; empty if neither has any. */
    public static Optional<SavedDefinitions> newest(
            UUID clusterId, NodeId self, Optional<Applied> log, Optional<SavedDefinitions> copy) {
        return Stream.concat(
                        log
                                .filter(applied -> applied.state().founded())
                                .map(applied -> of(clusterId, self, applied))
                                .stream(),
                        copy.filter(saved -> saved.clusterId.equals(clusterId)).stream())
                .max(Comparator.comparingLong(SavedDefinitions::logIndex));
    }

    /** Empty definitions, for a node that knows nothing about its cluster. */
    public static SavedDefinitions none(UUID clusterId) {
        return new SavedDefinitions(
                clusterId,
                0,
                1,
                0,
                List.of(),
                0,
                List.of(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    /** Whether this is so similar to {@code other} that the copy on disk need not be rewritten. */
    public boolean hasSameContent(SavedDefinitions other) {
        return other.equals(with(other.logIndex, members, other.lastNumber))
                && lastNumber.orElse(0L) - other.lastNumber.orElse(0L) < NUMBER_LAG;
    }

    private SavedDefinitions with(long index, List<Member> known, Optional<Long> number) {
        return new SavedDefinitions(
                clusterId,
                index,
                level,
                keptEven,
                vips,
                voterSetVersion,
                known,
                labels,
                drained,
                number,
                unitStopMillis);
    }

    /** A digest that is equal on nodes with the same definitions, even across releases. */
    public long digest() {
        long digest = 0;
        for (Vip vip : vips) {
            digest = (digest * 1_000_003 + vip.name().hashCode()) * 1_000_003 + vip.revision();
        }
        return digest;
    }

    /** The voters; empty if their ids or their version are not known. */
    public Optional<VoterSet> voters() {
        SortedMap<NodeId, ClusterAddress> voters = new TreeMap<>();
        members.stream()
                .filter(Member::voter)
                .forEach(voter -> voter.nodeId.ifPresent(id -> voters.put(new NodeId(id), voter.address)));
        return voters.isEmpty() || voterSetVersion == 0
                ? Optional.empty()
                : Optional.of(new VoterSet(new VoterSetVersion(voterSetVersion), voters));
    }

    /** The name of the member at that address, or the address itself if the member is unknown. */
    public String nameOf(ClusterAddress address) {
        return members.stream()
                .filter(member -> member.address.equals(address))
                .map(Member::name)
                .findFirst()
                .orElse(address.toString());
    }
}
