package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.MessagePages;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which assignments go into each answer to one node. A few go into every answer. Of more, the new ones are sent a few
 * times, and after that only those that the node may have missed: encrypting full datagrams would cause most of an agent's load.
 */
final class AssignmentPages {
    /** Up to this many assignments cost so little that every answer has them. */
    private static final int FEW = 4;

    /** How often new assignments are sent. The node also learns them from the leader and from its own replica. */
    private static final int REPEATS = 3;

    /** After that every eighth answer has a page of those that are revoked or changed, or that the node may not know of. */
    private static final int PAGE_EVERY = 8;

    private @Nullable Knowledge last;
    private List<List<AssignedVip>> news = List.of();
    private int newsSent;

    /** The pages of a few assignments, made when they are next needed; null after a change. */
    private @Nullable List<List<AssignedVip>> few;

    /** A node forgets no assignment while its session is open, so this only shrinks until the next change. */
    private List<AssignedVip> unconfirmed = List.of();

    private long answers;

    /**
     * {@code whole} with the assignments for the next answer.
     *
     * @param learned grants that the node certainly knows of
     */
    Knowledge next(Knowledge whole, Predicate<GrantNumber> learned) {
        if (last == null
                || !last.assignments().equals(whole.assignments())
                || !last.voters().equals(whole.voters())) {
            changed(whole);
        }
        if (newsSent < news.size() * REPEATS) {
            return MessagePages.knowledge(whole, news, newsSent++);
        }
        long turn = answers++;
        if (whole.assignments().size() <= FEW) {
            if (few == null) {
                few = MessagePages.assignments(whole);
            }
            return MessagePages.knowledge(whole, few, turn);
        }
        if (turn % PAGE_EVERY != 0) {
            return whole.with(List.of());
        }
        unconfirmed = unconfirmed.stream()
                .filter(vip -> vip.revoked() || vip.change().isPresent() || !learned.test(vip.grant()))
                .toList();
        return unconfirmed.isEmpty()
                ? whole.with(List.of())
                : MessagePages.knowledge(whole, MessagePages.assignments(whole.with(unconfirmed)), turn / PAGE_EVERY);
    }

    private void changed(Knowledge whole) {
        List<AssignedVip> unsent = whole.assignments().size() <= FEW ? List.of() : unsent(whole);
        news = unsent.isEmpty() ? List.of() : MessagePages.assignments(whole.with(unsent));
        newsSent = 0;
        few = null;
        unconfirmed = whole.assignments();
        last = whole;
    }

    /** The assignments that were in no answer yet. */
    private List<AssignedVip> unsent(Knowledge whole) {
        Set<AssignedVip> sent = new HashSet<>(last == null ? List.of() : last.assignments());
        news.stream().skip(newsSent).flatMap(List::stream).forEach(sent::remove);
        return whole.assignments().stream().filter(vip -> !sent.contains(vip)).toList();
    }
}
