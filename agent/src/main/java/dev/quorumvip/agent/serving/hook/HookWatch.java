package dev.quorumvip.agent.serving.hook;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tracks the state of each virtual IP with a hook on this machine, and reports changes.
 *
 * <ul>
 *   <li>At the agent's start the state is {@code BACKUP}. It is reported, because the end of the former run may not
 *       have been.
 *   <li>After a virtual IP was announced, it is {@code MASTER}. That is reported again for each new grant.
 *   <li>When the virtual IP was missing at two renewals in a row, it is {@code BACKUP} or {@code FAULT}. After the first
 *       one, the reason may not be known yet.
 *   <li>After {@link #stop} it is {@code STOP}, and nothing more is reported.
 * </ul>
 */
public final class HookWatch {
    private final String nodeName;
    private Set<String> vips;
    private final Consumer<HookCall> told;
    private final Map<String, HookCall> last = new HashMap<>();
    private final Map<String, HookState> found = new HashMap<>();
    private final Map<String, GrantNumber> grants = new HashMap<>();
    private boolean stopped;

    /**
     * @param nodeName this node's name, under which definitions have its priority
     * @param vips the virtual IPs that have a hook
     * @param told is given each change and must not wait
     */
    public HookWatch(String nodeName, Set<String> vips, Consumer<HookCall> told) {
        this.nodeName = nodeName;
        this.vips = Set.copyOf(vips);
        this.told = told;
    }

    /** For an agent without hooks. */
    public static HookWatch none() {
        return new HookWatch("", Set.of(), call -> {});
    }

    /** The agent has started and holds no virtual IP yet. */
    public void start() {
        vips.forEach(vip -> tell(new HookCall(vip, HookState.BACKUP, VipDefinition.DEFAULT_PRIORITY, List.of())));
    }

    /** The virtual IP was bound under this grant. Call it before the state becomes {@code MASTER}. */
    public void bound(String vip, GrantNumber grant) {
        grants.put(vip, grant);
    }

    /** The virtual IPs that have a hook. */
    public Set<String> vips() {
        return vips;
    }

    /** Replaces the virtual IPs that have a hook. {@link #look} then reports the current state of the added ones. */
    public void use(Set<String> reloaded) {
        vips = Set.copyOf(reloaded);
        last.keySet().retainAll(vips);
        found.keySet().retainAll(vips);
    }

    /** This machine has the virtual IP on an interface now. */
    public void isHere(String vip, Optional<VipDefinition> definition) {
        if (!stopped && vips.contains(vip)) {
            found.put(vip, HookState.MASTER);
            come(vip, HookState.MASTER, definition);
        }
    }

    /**
     * Checks the state of each virtual IP that has a hook.
     *
     * @param held whether this machine has it on an interface
     * @param unable whether this machine cannot have it
     * @param definitions the definitions that are known here
     */
    public void look(
            Predicate<String> held, Predicate<String> unable, Function<String, Optional<VipDefinition>> definitions) {
        if (stopped) {
            return;
        }
        for (String vip : vips) {
            HookState away = unable.test(vip) ? HookState.FAULT : HookState.BACKUP;
            HookState now = held.test(vip) ? HookState.MASTER : away;
            if (found.put(vip, now) == now || now == HookState.MASTER) {
                come(vip, now, definitions.apply(vip));
            }
        }
    }

    private void come(String vip, HookState now, Optional<VipDefinition> definition) {
        HookCall before = last.get(vip);
        Optional<GrantNumber> grant = now == HookState.MASTER ? Optional.ofNullable(grants.get(vip)) : Optional.empty();
        if (before == null || before.state() != now || !before.grant().equals(grant)) {
            tell(new HookCall(
                    vip,
                    now,
                    definition.map(is -> is.priorityOf(nodeName)).orElse(VipDefinition.DEFAULT_PRIORITY),
                    definition.map(VipDefinition::addresses).orElse(List.of()),
                    grant));
        }
    }

    /** The agent is stopping and holds no virtual IP any more. */
    public void stop() {
        stopped = true;
        List.copyOf(last.values()).forEach(call -> tell(call.in(HookState.STOP)));
    }

    private void tell(HookCall call) {
        last.put(call.vip(), call);
        told.accept(call);
    }
}
