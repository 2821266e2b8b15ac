package dev.quorumvip.agent.serving.hook;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.runtime.HookMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the programs are told.
 *
 * @param priority this machine's priority for the virtual IP
 * @param addresses the virtual IP's addresses; none while the agent does not know them
 * @param grant the fencing token; only in the state {@code MASTER}
 */
public record HookCall(
        String vip, HookState state, int priority, List<VipAddress> addresses, Optional<GrantNumber> grant) {
    public HookCall {
        addresses = List.copyOf(addresses);
    }

    public HookCall(String vip, HookState state, int priority, List<VipAddress> addresses) {
        this(vip, state, priority, addresses, Optional.empty());
    }

    /** The {@code BACKUP} call with the stored values; empty if there are none. */
    public static Optional<HookCall> recalled(HookMemory memory, String vip) {
        return memory.recall(vip)
                .map(stored -> new HookCall(vip, HookState.BACKUP, stored.priority(), stored.addresses()));
    }

    HookCall with(List<VipAddress> others) {
        return new HookCall(vip, state, priority, others, grant);
    }

    /** Whether programs that have run for the earlier call must run again. */
    boolean isChangeFrom(HookCall earlier) {
        return state != earlier.state
                || !grant.equals(earlier.grant)
                || (state == HookState.MASTER && !addresses.equals(earlier.addresses));
    }

    /** What keepalived appends to the command of its {@code notify}. */
    List<String> withArguments(List<String> program) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("INSTANCE", vip, state.name(), Integer.toString(priority)));
        return command;
    }

    Map<String, String> environment() {
        return Map.of(
                "VIP_NAME", vip,
                "VIP_STATE", state.name(),
                "VIP_PRIORITY", Integer.toString(priority),
                "VIP_GRANT", grant.map(GrantNumber::toString).orElse(""),
                "VIP_ADDRESSES", addresses.stream().map(VipAddress::toString).collect(Collectors.joining(" ")));
    }
}
