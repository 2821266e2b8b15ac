package dev.quorumvip.operator.vip;

import dev.quorumvip.api.VipStatus;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.quorum.QuorumWatch;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows a control plane's VIP as a VirtualIP. The agents' definition is the original: a mirror that is deleted is created again,
 * and one that is edited is restored. Its annotation moves the VIP only if a setting allows it. A mirror has no finalizer, so it never delays an uninstallation.
 */
public final class VirtualIPMirror extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(VirtualIPMirror.class);
    private static final Duration TICK = Duration.ofMillis(500);

    private final KubernetesClient client;
    private final QuorumWatch watch;
    private final AgentSwitchboard agents;
    private final VirtualIPReconciler cache;
    private final MoveRequests moves;
    private final EventPoster poster;

    /** The spec that each mirror last had in common with its VIP. */
    private final Map<String, VirtualIPSpec> copied = new HashMap<>();

    private final boolean mayMove;
    private final InstantSource wall;
    private String trouble = "";

    /**
     * @param cache has the VirtualIPs
     * @param mayMove whether a mirror's annotation moves its VIP
     */
    public VirtualIPMirror(
            KubernetesClient client,
            QuorumWatch watch,
            AgentSwitchboard agents,
            VirtualIPReconciler cache,
            EventPoster poster,
            boolean mayMove,
            LongSupplier nanos,
            InstantSource wall) {
        super("virtualip-mirror", nanos);
        this.client = client;
        this.watch = watch;
        this.agents = agents;
        this.cache = cache;
        this.moves = new MoveRequests(cache.movesUnderway(), poster, wall);
        this.poster = poster;
        this.mayMove = mayMove;
        this.wall = wall;
    }

    @Override
    protected void turn() throws InterruptedException {
        QuorumView view = watch.view();
        if (cache.known() && !view.equals(QuorumView.NOTHING)) {
            try {
                view.vips().values().stream()
                        .filter(ControlPlaneVips::isMirrored)
                        .forEach(this::writeSpec);
                cache.virtualIps().stream().filter(ControlPlaneVips::isMirror).forEach(mirror -> follow(mirror, view));
                trouble = "";
            } catch (KubernetesClientException e) {
                report(e);
            }
        }
        Thread.sleep(TICK);
    }

    private void writeSpec(VipStatus vip) {
        VirtualIPSpec spec = ControlPlaneVips.mirrorOf(vip.spec());
        Optional<VirtualIP> there = cache.virtualIp(vip.name());
        if (there.filter(ControlPlaneVips::isMirror)
                .filter(mirror -> mirror.getFinalizers().isEmpty() && spec.equals(mirror.getSpec()))
                .isPresent()) {
            copied.put(vip.name(), spec);
            return;
        }
        VirtualIP mirror = new VirtualIP();
        mirror.setSpec(spec);
        mirror.setMetadata(there.map(resource -> new ObjectMetaBuilder(resource.getMetadata()))
                .orElseGet(ObjectMetaBuilder::new)
                .withName(vip.name())
                .withFinalizers(List.of())
                .addToLabels(ControlPlaneVips.MIRROR_LABEL, "true")
                .build());
        if (there.isPresent()) {
            client.resource(mirror).update();
            if (spec.equals(copied.get(vip.name())) && !spec.equals(there.get().getSpec())) {
                poster.tell(new Notice(
                        vip.name(),
                        "edit/" + there.get().getMetadata().getGeneration(),
                        true,
                        "EditReverted",
                        "Revert",
                        "this VirtualIP is a read-only copy. To change the VIP, run 'quorumvip vip edit " + vip.name()
                                + "' on a control-plane machine",
                        wall.instant()));
            }
        } else {
            client.resource(mirror).create();
        }
        LOG.atInfo()
                .addKeyValue("vip", vip.name())
                .log("copied the definition of a control plane's VIP to its VirtualIP");
    }

    private void follow(VirtualIP mirror, QuorumView view) {
        boolean mirrored = view.vip(mirror.getMetadata().getName())
                .filter(ControlPlaneVips::isMirrored)
                .isPresent();
        if (view.confirmed() && !mirrored) {
            client.resource(mirror).delete();
            return;
        }
        VirtualIPStatus status = Statuses.of(mirror, view, new Acceptance.Accepted(), mirrored, wall.instant());
        if (!status.equals(mirror.getStatus())) {
            VirtualIPReconciler.applyStatus(client, mirror, status);
        }
        if (mayMove) {
            watch.source().map(agents::to).ifPresent(agent -> moves.carryOut(mirror, agent, client));
        } else {
            moves.refuse(mirror, client);
        }
    }

    /** A conflict only means that the cache is behind. */
    private void report(KubernetesClientException failure) {
        String why = Reason.of(failure);
        if (failure.getCode() != HttpURLConnection.HTTP_CONFLICT && !why.equals(trouble)) {
            trouble = why;
            LOG.atWarn().addKeyValue("reason", why).log("cannot write the VirtualIP of a control plane; trying again");
        }
    }
}
