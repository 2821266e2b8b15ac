package dev.quorumvip.operator.service;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.service.plan.FreshAddresses;
import dev.quorumvip.operator.service.plan.MovePlanner;
import dev.quorumvip.operator.vip.ControlPlaneVips;
import dev.quorumvip.operator.vip.MovesUnderway;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the agents for the moves of {@link MovePlanner}, and answers the annotation {@link #REBALANCE}. */
public final class AddressMover extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(AddressMover.class);

    /** On a VirtualIP, with any value: move it if that evens out the load. The operator removes the annotation. */
    static final String REBALANCE = "quorumvip.io/rebalance";

    private static final Duration TICK = Duration.ofMillis(500);

    /** Limits how many working addresses are interrupted at the same time. */
    private static final int SPREAD_PER_TICK = 2;

    private final KubernetesClient client;
    private final QuorumWatch watch;
    private final AgentSwitchboard agents;
    private final Supplier<List<VirtualIP>> vips;
    private final MovesUnderway underway;
    private final Supplier<Set<String>> withoutNetwork;
    private final Runnable networkChanged;
    private final EventPoster poster;
    private final BooleanSupplier mandate;
    private final InstantSource wall;
    private final FreshAddresses fresh = new FreshAddresses();
    private Set<String> unavailable = Set.of();

    /**
     * Creates a mover without starting it.
     *
     * @param withoutNetwork the nodes that have the condition NetworkUnavailable
     * @param networkChanged is run when these have changed
     * @param mandate whether no other replica can be leading
     * @param nanos a monotonic clock
     */
    public AddressMover(
            KubernetesClient client,
            QuorumWatch watch,
            AgentSwitchboard agents,
            Supplier<List<VirtualIP>> vips,
            MovesUnderway underway,
            Supplier<Set<String>> withoutNetwork,
            Runnable networkChanged,
            EventPoster poster,
            BooleanSupplier mandate,
            LongSupplier nanos,
            InstantSource wall) {
        super("address-mover", nanos);
        this.client = client;
        this.watch = watch;
        this.agents = agents;
        this.vips = vips;
        this.underway = underway;
        this.withoutNetwork = withoutNetwork;
        this.networkChanged = networkChanged;
        this.poster = poster;
        this.mandate = mandate;
        this.wall = wall;
    }

    @Override
    protected void turn() throws InterruptedException {
        Thread.sleep(TICK);
        Set<String> before = unavailable;
        unavailable = withoutNetwork.get();
        if (!unavailable.equals(before)) {
            networkChanged.run();
        }
        QuorumView view = watch.view();
        Set<String> comingUp = fresh.of(view, wall.instant());
        if (view.confirmed() && mandate.getAsBoolean()) {
            watch.source().map(agents::to).ifPresent(agent -> move(view, comingUp, agent));
        }
    }

    private void move(QuorumView view, Set<String> comingUp, AgentApi agent) {
        Set<String> ofServices = new HashSet<>();
        Set<String> annotated = new TreeSet<>();
        Set<String> spreadable = new HashSet<>();
        for (VirtualIP vip : vips.get()) {
            ObjectMeta metadata = vip.getMetadata();
            String name = metadata.getName();
            boolean ofService = ServiceKey.of(name, metadata.getLabels()).isPresent();
            boolean requested = metadata.getAnnotations().containsKey(REBALANCE);
            if (ofService) {
                ofServices.add(name);
            }
            if (requested) {
                annotated.add(name);
            }
            if ((ofService && comingUp.contains(name)) || (requested && !ControlPlaneVips.isMirror(vip))) {
                spreadable.add(name);
            }
        }
        Map<String, String> destinations = underway.destinations();
        List<MovePlanner.Move> moves = MovePlanner.plan(view, unavailable, ofServices, spreadable, destinations);
        int spread = 0;
        try {
            for (MovePlanner.Move move : moves) {
                if (move.cause() == MovePlanner.Cause.NETWORK_UNAVAILABLE || spread++ < SPREAD_PER_TICK) {
                    // The annotation goes first, so that it cannot cause a second move.
                    if (annotated.remove(move.vip())) {
                        removeAnnotation(move.vip());
                    }
                    request(move, agent);
                }
            }
            if (moves.isEmpty()) {
                annotated.removeAll(destinations.keySet());
                annotated.forEach(this::decline);
            }
        } catch (KubernetesClientException e) {
            LOG.atWarn().addKeyValue("reason", Reason.of(e)).log("cannot remove the annotation " + REBALANCE);
        }
    }

    private void request(MovePlanner.Move move, AgentApi agent) {
        progressed();
        try {
            if (!underway.requestPlanned(agent, move.vip(), move.to())) {
                return;
            }
        } catch (AgentCallException e) {
            LOG.atWarn()
                    .addKeyValue("vip", move.vip())
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot move the VIP");
            return;
        }
        String note = "moving from " + move.from() + " to " + move.to();
        switch (move.cause()) {
            case NETWORK_UNAVAILABLE ->
                tell(
                        move.vip(),
                        true,
                        "NetworkUnavailable",
                        note + ", because " + move.from() + " has the condition NetworkUnavailable");
            case UNEVEN -> tell(move.vip(), false, "Rebalanced", note + ", which holds fewer addresses");
        }
    }

    private void decline(String vip) {
        progressed();
        if (removeAnnotation(vip)) {
            tell(
                    vip,
                    false,
                    "NotRebalanced",
                    "stays, because no move would even out the load, or the VirtualIP is paused or read-only");
        }
    }

    /** Returns false if it was already gone. */
    private boolean removeAnnotation(String vip) {
        AtomicBoolean there = new AtomicBoolean();
        client.resources(VirtualIP.class).withName(vip).edit(latest -> {
            there.set(latest.getMetadata().getAnnotations().remove(REBALANCE) != null);
            return latest;
        });
        return there.get();
    }

    private void tell(String vip, boolean warning, String reason, String note) {
        Instant now = wall.instant();
        poster.tell(new Notice(vip, "move/" + now, warning, reason, "Move", note, now));
    }
}
