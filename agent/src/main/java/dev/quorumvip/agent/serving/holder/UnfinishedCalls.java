package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The grants whose addresses are being added or removed right now. While such a call is blocked in the kernel, grants that are
 * not served yet can be abandoned. The blocked task must then not serve them.
 */
final class UnfinishedCalls {
    private final Set<GrantNumber> adding = new HashSet<>();
    private final Set<GrantNumber> removing = new HashSet<>();
    private final Set<GrantNumber> abandoned = new HashSet<>();

    /** Marks bindings as being added. Their gates are open, and their addresses may appear at any moment. */
    void adding(Collection<Binding> some) {
        some.forEach(binding -> adding.add(binding.grant()));
    }

    /** Marks bindings as being removed. They may still be served until the call returns. */
    void removing(Collection<Binding> some) {
        finished(some);
        some.forEach(binding -> removing.add(binding.grant()));
    }

    void finished(Collection<Binding> some) {
        for (Binding binding : some) {
            adding.remove(binding.grant());
            removing.remove(binding.grant());
        }
    }

    boolean isAdding(GrantNumber grant) {
        return adding.contains(grant);
    }

    boolean isRemoving(GrantNumber grant) {
        return removing.contains(grant);
    }

    void abandon(GrantNumber grant) {
        abandoned.add(grant);
    }

    boolean isAbandoned(GrantNumber grant) {
        return abandoned.contains(grant);
    }

    /** Call when the blocked task has finished. Later tasks know that these grants were released. */
    void forgetAbandoned() {
        abandoned.clear();
    }
}
