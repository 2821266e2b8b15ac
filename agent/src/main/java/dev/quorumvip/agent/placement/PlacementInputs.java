package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.UnitClaims;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.RoleReport.Result;
import dev.quorumvip.agent.quorum.membership.FeatureLevels;
import dev.quorumvip.agent.quorum.membership.LinkLosses;
import dev.quorumvip.agent.quorum.membership.SessionAges;
import dev.quorumvip.agent.quorum.nodes.AbilityReport;
import dev.quorumvip.agent.quorum.nodes.LastRenewal;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.api.Obstacle;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Derives the {@link Eligibility} of the members from the node table and the recent log. */
public final class PlacementInputs {
    private final NodeTable table;
    private final SessionAges ages;
    private final FeatureLevels levels;
    private final FailureMemory failures;
    private final LinkLosses losses;

    /** When the newest definitions were applied, by the first number of each log entry. */
    private final NavigableMap<Long, Long> definedAt = new TreeMap<>();

    private long lastDefinition;

    public PlacementInputs(
            NodeTable table, SessionAges ages, FeatureLevels levels, FailureMemory failures, LinkLosses losses) {
        this.table = table;
        this.ages = ages;
        this.levels = levels;
        this.failures = failures;
        this.losses = losses;
    }

    /** Call it after each log entry. */
    public void observe(ClusterState state, long now) {
        definedAt.values().removeIf(at -> now - at >= PlacementPlanner.FIRST_REPORTS.toNanos());
        if (state.lastDefinition() > lastDefinition) {
            definedAt.put(lastDefinition + 1, now);
            lastDefinition = state.lastDefinition();
        }
    }

    /** @param alive a node's last renewal, unless that is too old */
    public Eligibility at(ClusterState state, Function<NodeId, Optional<LastRenewal>> alive, long now) {
        return new Snapshot(state, alive, now);
    }

    /** Whether the holder has reported that the VIP is on its interface. */
    public boolean arrived(Vip vip) {
        return vip.assignment()
                .flatMap(a -> table.of(a.session().node()).flatMap(last -> last.holding(a.grant())))
                .isPresent();
    }

    private static Optional<Obstacle> obstacle(Inability inability) {
        return switch (inability.reason()) {
            case UNCHECKED -> Optional.of(Obstacle.UNCHECKED);
            case UNHEALTHY -> Optional.of(Obstacle.UNHEALTHY);
            case OTHER_TIMING -> Optional.of(Obstacle.OTHER_TIMING);
            case NO_INTERFACE -> Optional.of(Obstacle.NO_INTERFACE);
            case NO_BGP_SESSION -> Optional.of(Obstacle.NO_BGP_SESSION);
            case NO_PROVIDER -> Optional.of(Obstacle.NO_PROVIDER);
            case PROVIDER_FAILING -> Optional.of(Obstacle.PROVIDER_FAILING);
            case SUBNET_ELSEWHERE -> Optional.of(Obstacle.SUBNET_ELSEWHERE);
            case FENCE_FAILING -> Optional.of(Obstacle.FENCE_FAILING);
            case CANNOT_BIND -> Optional.of(Obstacle.CANNOT_BIND);
            case CANNOT_ANNOUNCE -> Optional.of(Obstacle.CANNOT_ANNOUNCE);
            case UNITS_UNUSABLE -> Optional.of(Obstacle.UNITS_UNUSABLE);
            case UNIT_FAILED -> Optional.of(Obstacle.UNIT_FAILED);
            case LOWERED, ROLE_UNCHECKED, NO_ROLE, NO_ROLE_YET, ROLE_JUST_LOST -> Optional.empty();
        };
    }

    private static Result result(InabilityReason lackOfRole) {
        return switch (lackOfRole) {
            case NO_ROLE -> Result.FAILS;
            case NO_ROLE_YET -> Result.FAILS_SO_FAR;
            case ROLE_JUST_LOST -> Result.JUST_LOST;
            default -> Result.UNKNOWN;
        };
    }

    private static Obstacle obstacle(TransitionReason failure) {
        return switch (failure) {
            case BIND_FAILED -> Obstacle.BIND_FAILED;
            case ADVERTISE_FAILED -> Obstacle.ADVERTISE_FAILED;
            case INTERFACE_LOST -> Obstacle.NO_INTERFACE;
            case UNHEALTHY -> Obstacle.UNHEALTHY;
            default -> Obstacle.BACKING_OFF;
        };
    }

    private final class Snapshot implements Eligibility {
        private final ClusterState state;
        private final Function<NodeId, Optional<LastRenewal>> alive;
        private final Set<NodeId> tooOld;
        private final long now;

        private Snapshot(ClusterState state, Function<NodeId, Optional<LastRenewal>> alive, long now) {
            this.state = state;
            this.alive = alive;
            this.tooOld = levels.tooOld(state);
            this.now = now;
        }

        @Override
        public Optional<Obstacle> ofNode(NodeId node) {
            Optional<LastRenewal> last = alive.apply(node);
            if (last.isEmpty()) {
                return Optional.of(Obstacle.NOT_LIVE);
            } else if (!last.get().eligible()) {
                return Optional.of(Obstacle.NOT_READY);
            }
            return tooOld.contains(node) ? Optional.of(Obstacle.OLDER_RELEASE) : Optional.empty();
        }

        @Override
        public Optional<Obstacle> reported(NodeId node, Vip vip) {
            Optional<AbilityReport> report = table.abilities(node, now).filter(known -> known.covers(vip.number()));
            Optional<Obstacle> own = report.isEmpty()
                    ? Optional.of(Obstacle.UNREPORTED).filter(any -> needsReport(vip.definition()))
                    : report.get().inability(vip.number()).flatMap(PlacementInputs::obstacle);
            if (own.filter(Obstacle::excludes).isEmpty() && UnitClaims.lacks(node, vip.name(), state)) {
                return Optional.of(Obstacle.UNITS_NOT_LISTED);
            }
            // A user who moves the VIP to the node wants it tried again.
            return own.or(() -> vip.observations()
                    .unansweredOn(node)
                    .filter(address -> !vip.target().equals(Optional.of(node)))
                    .map(address -> Obstacle.UNANSWERED));
        }

        /**
         * A VIP with {@code ports} waits for the report, because a node that knows only an earlier definition would bind it with
         * the earlier filter. Agents of level 5 send no report for such a VIP.
         */
        private boolean needsReport(VipDefinition vip) {
            return vip.needsEligibility()
                    || (!vip.ports().isEmpty() && state.level().covers(FeatureLevel.SIXTH));
        }

        @Override
        public RoleReport role(NodeId node, Vip vip) {
            return table.abilities(node, now)
                    .filter(report -> report.covers(vip.number()))
                    .map(report -> new RoleReport(
                            report.lackOfRole(vip.number())
                                    .map(PlacementInputs::result)
                                    .orElse(Result.PASSES),
                            report.arrivedNanos(),
                            table.of(node)
                                    .map(LastRenewal::atNanos)
                                    .filter(renewed -> renewed - report.arrivedNanos() > 0)
                                    .orElse(report.arrivedNanos())))
                    .orElse(RoleReport.UNKNOWN);
        }

        @Override
        public Optional<Obstacle> ofRole(NodeId node, Vip vip) {
            if (vip.definition().roleCheck().isEmpty()) {
                return Optional.empty();
            }
            return switch (role(node, vip).result()) {
                case UNKNOWN -> Optional.of(Obstacle.UNCHECKED);
                case FAILS, FAILS_SO_FAR, JUST_LOST -> Optional.of(Obstacle.NO_ROLE);
                case PASSES -> new RoleClaims(state, vip, this).against(node);
            };
        }

        /** The cause matters only while no other node has the VIP. */
        @Override
        public Optional<Obstacle> recentFailure(NodeId node, Vip vip) {
            if (failures.trust(node, vip, now) != FailureMemory.Trust.NONE) {
                return Optional.empty();
            }
            return Optional.of(failures.passedOverFor(node, vip, now)
                    .filter(cause -> vip.assignment().isEmpty())
                    // The node's own report says whether it was the role check that failed.
                    .filter(cause -> cause != TransitionReason.UNHEALTHY
                            || vip.definition().roleCheck().isEmpty())
                    .map(PlacementInputs::obstacle)
                    .orElse(Obstacle.BACKING_OFF));
        }

        @Override
        public SegmentState reach(NodeId node, Vip vip) {
            return SegmentState.of(node, vip, state, table, now);
        }

        @Override
        public int loweredBy(NodeId node, Vip vip) {
            return table.abilities(node, now)
                    .flatMap(report -> report.inability(vip.number()))
                    .map(Inability::loweredBy)
                    .orElse(0);
        }

        @Override
        public boolean isTrusted(NodeId node, Vip vip) {
            return failures.trust(node, vip, now) == FailureMemory.Trust.FULL && !table.cannotWrite(node, now);
        }

        @Override
        public boolean isLossy(NodeId node) {
            return losses.isLossy(node);
        }

        @Override
        public Duration eligibleFor(NodeId node, Vip vip) {
            long asANode = now - table.of(node).map(LastRenewal::sinceNanos).orElse(now);
            long forThis = table.abilities(node, now)
                    .flatMap(report -> report.ableSince(vip.number()))
                    .map(since -> now - since)
                    .orElse(asANode);
            return Duration.ofNanos(Math.min(asANode, forThis));
        }

        @Override
        public boolean isNew(Vip vip) {
            Map.Entry<Long, Long> entry = definedAt.floorEntry(vip.number().value());
            return vip.number().value() > lastDefinition
                    || (entry != null && now - entry.getValue() < PlacementPlanner.FIRST_REPORTS.toNanos());
        }

        @Override
        public Duration openFor(SessionId session) {
            return Duration.ofNanos(now - ages.since(session, now));
        }

        @Override
        public boolean arrived(Vip vip) {
            return PlacementInputs.this.arrived(vip);
        }
    }
}
