package dev.quorumvip.agent.serving.unit;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.HeldVip;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Runs the units of the VIPs that this node holds under a valid lease, and delays each release until they have stopped. The
 * log takes a release as proof of that.
 */
public final class VipUnits {
    private static final String LEVEL = "units/level";
    private static final String UNKNOWN = "units/unknown";

    /** What it needs of the agent. */
    public interface Parts {
        NodeId self();

        AgentLoop loop();

        Consensus consensus();

        FindingBoard findings();

        UnitSupervisor units();
    }

    private final Parts parts;
    private final SessionClient session;
    private final UnitListing listing;
    private final FormerUnits former = new FormerUnits();
    private final SortedMap<String, UnitRunner> runners = new TreeMap<>();
    private final Map<String, AssignedVip> bound = new HashMap<>();
    private List<AssignedVip> bindable = List.of();
    private boolean levelTooLow;
    private boolean stopping;

    /** @param changed called in a task of its own when the inabilities have changed, or {@link #reconcile} is due */
    public VipUnits(Parts parts, SessionClient session, Runnable changed) {
        this.parts = parts;
        this.session = session;
        this.listing = new UnitListing(parts);
        parts.units()
                .groups()
                .forEach((vip, group) -> runners.put(vip, new UnitRunner(vip, group, parts, former, changed)));
    }

    public void start() {
        runners.values().forEach(UnitRunner::check);
    }

    public void learn(ClusterState state) {
        listing.learn(state);
        if (runners.isEmpty()) {
            return;
        }
        former.learn(state, parts.loop().now());
        levelTooLow = !state.level().covers(FeatureLevel.SIXTH);
        if (levelTooLow) {
            parts.findings().raise(LEVEL, new MachineDiagnostic.UnitsNeedLevel(List.copyOf(runners.keySet())));
        } else {
            parts.findings().clear(LEVEL);
        }
        List<String> unknown = runners.keySet().stream()
                .filter(vip -> state.vip(vip).isEmpty())
                .toList();
        if (unknown.isEmpty()) {
            parts.findings().clear(UNKNOWN);
        } else {
            parts.findings().raise(UNKNOWN, new MachineDiagnostic.UnitsOfUnknownVips(unknown));
        }
    }

    /** The VIPs that this node cannot hold because of their units. Below level 6, voters may know no better reason. */
    public Map<String, InabilityReason> inabilities() {
        Map<String, InabilityReason> unable = new HashMap<>();
        runners.forEach((vip, runner) -> (levelTooLow ? Optional.of(InabilityReason.UNHEALTHY) : runner.inability())
                .ifPresent(why -> unable.put(vip, why)));
        return unable;
    }

    /** Whether units wait for a change of the replicated state. */
    public boolean waits() {
        return runners.values().stream().anyMatch(UnitRunner::waits);
    }

    public void holds(Collection<HeldVip> held) {
        if (!runners.isEmpty()) {
            bound.clear();
            held.forEach(vip -> bound.put(vip.vip().vip(), vip.vip()));
            reconcile();
        }
    }

    /** Starts and stops units. Call it when the lease or the assignments have changed. */
    public void reconcile() {
        SessionLease lease = session.lease();
        runners.forEach((name, runner) -> {
            AssignedVip vip = bound.get(name);
            if (vip != null && lease != null && lease.validAt(parts.loop().now()) && stays(vip)) {
                runner.reconcile(vip.grant(), lease.deadline());
            } else {
                runner.reconcile(null, 0);
            }
        });
    }

    private boolean stays(AssignedVip vip) {
        return !stopping
                && !isRenamed(vip)
                && session.wanted().stream().anyMatch(each -> each.grant().equals(vip.grant()));
    }

    /** Whether units of another name were claimed under this grant. Only a release ends that claim. */
    private boolean isRenamed(AssignedVip vip) {
        return runners.entrySet().stream()
                .anyMatch(each -> !each.getKey().equals(vip.vip())
                        && each.getValue().proposed().equals(Optional.of(vip.grant())));
    }

    /** The assignments that this node has to release, because the VIP's units were listed under its former name. */
    public List<AssignedVip> renamed() {
        return runners.isEmpty()
                ? List.of()
                : session.wanted().stream().filter(this::isRenamed).toList();
    }

    /** Passes the lease's deadline on. May be called while the loop is blocked in a kernel call. */
    public void extend() {
        SessionLease lease = session.lease();
        if (lease != null) {
            for (UnitRunner runner : runners.values()) {
                runner.extend(lease.deadline());
            }
        }
    }

    /**
     * The assignments that may be bound: without those whose units this node cannot run, and with the revoked ones whose units
     * still need their addresses. Returns the same list object while nothing changes.
     */
    public List<AssignedVip> bindable() {
        List<AssignedVip> wanted = session.wanted();
        if (runners.isEmpty()) {
            return wanted;
        }
        Stream<AssignedVip> leaving = session.book().revoked().stream()
                .filter(vip -> runnerOf(vip.grant()).isPresent())
                .flatMap(vip ->
                        bound.values().stream().filter(held -> held.grant().equals(vip.grant())));
        List<AssignedVip> now = Stream.concat(wanted.stream().filter(this::isUsable), leaving)
                .sorted(Comparator.comparing(AssignedVip::grant))
                .toList();
        if (!now.equals(bindable)) {
            bindable = now;
        }
        return bindable;
    }

    private boolean isUsable(AssignedVip vip) {
        UnitRunner runner = runners.get(vip.vip());
        return runner == null || (runner.isUsable() && !levelTooLow);
    }

    /** Those of the assignments under which no units run. */
    public List<AssignedVip> withoutRunningUnits(List<AssignedVip> vips) {
        return runners.isEmpty()
                ? vips
                : vips.stream().filter(vip -> runnerOf(vip.grant()).isEmpty()).toList();
    }

    /** Runs {@code then} when no units run under this grant. May be called while the loop is blocked in a kernel call. */
    public void afterStop(GrantNumber grant, Runnable then) {
        Optional<UnitRunner> runner = runnerOf(grant);
        if (runner.isPresent()) {
            runner.get().afterStop(then);
        } else {
            then.run();
        }
    }

    private Optional<UnitRunner> runnerOf(GrantNumber grant) {
        return runners.values().stream()
                .filter(runner -> runner.grant().equals(Optional.of(grant)))
                .findAny();
    }

    /** Stops all units for good. Completes on the loop, within {@link #longestStop}. */
    public CompletableFuture<Void> stop() {
        stopping = true;
        reconcile();
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (UnitRunner runner : runners.values()) {
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            runner.afterStop(() -> stopped.complete(null));
            all = CompletableFuture.allOf(all, stopped);
        }
        return all;
    }

    /** How long the units that run now may take to stop. */
    public Duration longestStop() {
        return runners.values().stream()
                .filter(runner -> runner.grant().isPresent())
                .map(runner -> FormerUnits.safely(runner.stopTime()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Lets this node hold the VIPs whose units have failed again. */
    public void retry() {
        runners.values().forEach(UnitRunner::retry);
    }
}
