package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The VIPs that are assigned to this node's current session, as the voters report them.
 *
 * <p>While the session is open, only this node can end an assignment. So an entry stays until this node releases it,
 * even if a voter that lags behind does not know it, and a released grant never comes back.
 */
public final class AssignmentBook {
    private final Map<GrantNumber, AssignedVip> assigned = new TreeMap<>();
    private final Set<GrantNumber> released = new HashSet<>();
    private @Nullable List<AssignedVip> lastLearned;

    /** Computed from {@link #assigned} when it is next needed; null after a change. */
    private @Nullable List<AssignedVip> wanted;

    private @Nullable List<AssignedVip> revoked;

    /** Adds new assignments, changes and revocations. Returns whether there were any. Skips the list that it read last. */
    boolean learn(List<AssignedVip> known) {
        if (known == lastLearned) {
            return false;
        }
        lastLearned = known;
        boolean changed = false;
        for (AssignedVip vip : known) {
            if (released.contains(vip.grant())) {
                continue;
            }
            AssignedVip before = assigned.get(vip.grant());
            // A revocation is final. A voter that lags behind may still report the VIP without it, or before a change.
            if (before == null || (!before.revoked() && (vip.revoked() || vip.revision() > before.revision()))) {
                // A voter that has just started asks for a probe, which would interrupt a VIP that is bound already.
                boolean unprobed = before != null && before.probe().isEmpty();
                assigned.put(vip.grant(), unprobed ? AssignmentIndex.withProbe(vip, Optional.empty()) : vip);
                changed = true;
            }
        }
        if (changed) {
            forgetLists();
        }
        return changed;
    }

    /** The VIPs that this node may bind. Returns the same list object until something changes. */
    List<AssignedVip> wanted() {
        if (wanted == null) {
            wanted = assigned.values().stream().filter(vip -> !vip.revoked()).toList();
        }
        return wanted;
    }

    /** The VIPs that this node has to unbind and release. */
    public List<AssignedVip> revoked() {
        if (revoked == null) {
            revoked = assigned.values().stream().filter(AssignedVip::revoked).toList();
        }
        return revoked;
    }

    /** All VIPs that are assigned and not released yet. */
    public List<AssignedVip> all() {
        return List.copyOf(assigned.values());
    }

    /** The grants of all these. */
    Set<GrantNumber> grants() {
        return assigned.keySet();
    }

    /** Removes a grant for good. Returns false if it was released before. */
    boolean release(GrantNumber grant) {
        assigned.remove(grant);
        forgetLists();
        return released.add(grant);
    }

    /** Removes everything, because a new session begins and grants belong to one session. */
    void clear() {
        assigned.clear();
        released.clear();
        lastLearned = null;
        forgetLists();
    }

    private void forgetLists() {
        wanted = null;
        revoked = null;
    }
}
