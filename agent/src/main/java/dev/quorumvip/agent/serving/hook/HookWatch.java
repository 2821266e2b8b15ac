package dev.quorumvip.agent.serving.hook;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tracks the state, addresses and priority of each virtual IP with a hook on this machine, and reports changes.
 *
 * <ul>
 *   <li>At the agent's start the state is {@code BACKUP}. It is reported, because the end of the former run may not
 *       have been.
 *   <li>After a virtual IP was announced, it is {@code MASTER}, with the addresses and the grant of its assignment.
 *   <li>When the virtual IP was missing at two renewals in a row, it is {@code BACKUP} or {@code FAULT}. After the first
 *       one, the reason may not be known yet.
 *   <li>After a virtual IP was deleted, its last addresses and priority still apply.
 *   <li>After {@link #stop} it is {@code STOP}, and nothing more is reported.
 * </ul>
 */
public final class HookWatch {
    private final String nodeName;
    private Set<String> vips;
    private final Function<String, Optional<HookCall>> remembered;
    private final Consumer<HookCall> told;
    private final Map<String, HookCall> last = new HashMap<>();
    private final Map<String, HookState> found = new HashMap<>();
    private final Map<String, AssignedVip> assignments = new HashMap<>();
    private Map<String, VipDefinition> definitions = Map.of();
    private Function<String, HookState> states = vip -> HookState.BACKUP;
    private boolean stopped;

    /**
     * @param nodeName this node's name, under which definitions have its priority
     * @param vips the virtual IPs that have a hook
     * @param remembered as {@link HookCall#recalled}
     * @param told is given each change and must not wait
     */
    public HookWatch(
            String nodeName,
            Set<String> vips,
            Function<String, Optional<HookCall>> remembered,
            Consumer<HookCall> told) {
        this.nodeName = nodeName;
        this.vips = Set.copyOf(vips);
        this.remembered = remembered;
        this.told = told;
    }

    /** For an agent without hooks. */
    public static HookWatch none() {
        return new HookWatch("", Set.of(), vip -> Optional.empty(), call -> {});
    }

    /** The agent has started and holds no virtual IP yet. */
    public void start() {
        vips.forEach(vip -> report(vip, HookState.BACKUP));
    }

    /** The definitions of all virtual IPs have changed. */
    public void defined(Map<String, VipDefinition> all) {
        definitions = all;
        assignments.keySet().removeIf(vip -> !all.containsKey(vip) && states.apply(vip) != HookState.MASTER);
    }

    /** The virtual IP was bound, or has changed in place. Call it before the state becomes {@code MASTER}. */
    public void bound(AssignedVip vip) {
        assignments.put(vip.vip(), vip);
    }

    /** The virtual IPs that have a hook. */
    public Set<String> vips() {
        return vips;
    }

    /** Replaces the virtual IPs that have a hook, and reports the state of former and new ones again. */
    public void use(Set<String> reloaded) {
        Set<String> all = new HashSet<>(vips);
        all.addAll(reloaded);
        vips = Set.copyOf(reloaded);
        if (!stopped) {
            all.forEach(vip -> tell(call(vip, states.apply(vip))));
        }
    }

    /** This machine has the virtual IP on an interface now. If its definition is late, the next look reports that. */
    public void isHere(String vip) {
        if (vips.contains(vip) && definitions.containsKey(vip)) {
            found.put(vip, HookState.MASTER);
            report(vip, HookState.MASTER);
        }
    }

    /**
     * Checks the state of each virtual IP that has a hook. The predicates are kept for a reload.
     *
     * @param held whether this machine has it on an interface
     * @param unable whether this machine cannot have it
     */
    public void look(Predicate<String> held, Predicate<String> unable) {
        states = vip -> held.test(vip) ? HookState.MASTER : unable.test(vip) ? HookState.FAULT : HookState.BACKUP;
        for (String vip : vips) {
            HookState now = states.apply(vip);
            if (found.put(vip, now) == now || now == HookState.MASTER) {
                report(vip, now);
            }
        }
    }

    /** The agent is stopping and holds no virtual IP any more. */
    public void stop() {
        vips.forEach(vip -> report(vip, HookState.STOP));
        stopped = true;
    }

    private void report(String vip, HookState now) {
        HookCall call = call(vip, now);
        if (!stopped && !call.equals(last.get(vip))) {
            tell(call);
        }
    }

    private HookCall call(String vip, HookState now) {
        HookCall known = Optional.ofNullable(definitions.get(vip))
                .map(defined -> new HookCall(vip, now, defined.priorityOf(nodeName), defined.addresses()))
                .or(() -> Optional.ofNullable(last.get(vip)))
                .or(() -> remembered.apply(vip))
                .orElseGet(() -> new HookCall(vip, now, VipDefinition.DEFAULT_PRIORITY, List.of()));
        AssignedVip assigned = now == HookState.MASTER ? assignments.get(vip) : null;
        return assigned == null
                ? new HookCall(vip, now, known.priority(), known.addresses())
                : new HookCall(vip, now, known.priority(), assigned.addresses(), Optional.of(assigned.grant()));
    }

    private void tell(HookCall call) {
        last.put(call.vip(), call);
        told.accept(call);
    }
}
