package dev.quorumvip.operator.vip;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Moves VIPs when users ask for it with an annotation, and reports the result as an Event.
 *
 * <p>It first removes the annotation, and then asks the agents, only once. Otherwise the annotation could stay while
 * the API server is unavailable, and the VIP would be moved again, maybe back from a node to which it had failed over.
 */
record MoveRequests(MovesUnderway underway, EventPoster poster, InstantSource wall) {
    /** The value is the name of the node to which the VIP should move. */
    static final String ANNOTATION = "quorumvip.io/move-to";

    /** Moves the VIP if there is an annotation. */
    void carryOut(VirtualIP vip, AgentApi agent, KubernetesClient client) {
        String to = vip.getMetadata().getAnnotations().get(ANNOTATION);
        if (to != null && removeAnnotation(vip, to, client)) {
            move(vip.getMetadata().getName(), to, agent);
        }
    }

    /** Removes the annotation of a control plane's mirror, if there is one, and says why it has no effect. */
    void refuse(VirtualIP mirror, KubernetesClient client) {
        String to = mirror.getMetadata().getAnnotations().get(ANNOTATION);
        if (to != null && removeAnnotation(mirror, to, client)) {
            String name = mirror.getMetadata().getName();
            tell(
                    name,
                    to,
                    true,
                    "MoveRefused",
                    "this VirtualIP is a read-only copy. Run 'quorumvip vip move " + name + " --to " + to
                            + "' on a control-plane machine, or set the chart's operator.moveControlPlane to true");
        }
    }

    /** Returns false if the annotation was already gone, because {@code vip} may be outdated. */
    private static boolean removeAnnotation(VirtualIP vip, String to, KubernetesClient client) {
        AtomicBoolean there = new AtomicBoolean();
        client.resources(VirtualIP.class).withName(vip.getMetadata().getName()).edit(latest -> {
            // If it asks for another node by now, it stays for the next reconciliation.
            there.set(latest.getMetadata().getAnnotations().remove(ANNOTATION, to));
            return latest;
        });
        return there.get();
    }

    private void move(String name, String to, AgentApi agent) {
        try {
            underway.requestForUser(agent, name, to);
            tell(name, to, false, "HandoverRequested", "requested a move to " + to);
        } catch (AgentCallException e) {
            tell(
                    name,
                    to,
                    true,
                    "MoveRefused",
                    "the request to move the VIP to node " + to + " failed (" + e.getMessage() + ")"
                            + (e.lasting() ? "" : ". To retry, set the annotation again"));
        }
    }

    private void tell(String name, String to, boolean warning, String reason, String note) {
        Instant now = wall.instant();
        poster.tell(new Notice(name, "move/" + to + "/" + now, warning, reason, "Move", note, now));
    }
}
