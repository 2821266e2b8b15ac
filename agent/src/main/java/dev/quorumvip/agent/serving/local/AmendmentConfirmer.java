package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Command.ConfirmAmendment;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.HeldVip;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells the log how far this holder has carried out changes of its VIPs. Once a confirmation is committed, other VIPs may get
 * the removed addresses, and the next holder binds the added ones without a probe.
 */
final class AmendmentConfirmer {
    private final AgentLoop loop;
    private final Consensus consensus;
    private final Function<GrantNumber, Optional<HeldVip>> held;
    private final Map<GrantNumber, ConfirmAmendment> committed = new HashMap<>();
    private List<AssignedVip> wanted = List.of();
    private List<AssignedVip> amended = List.of();
    private boolean proposing;

    AmendmentConfirmer(AgentLoop loop, Consensus consensus, Function<GrantNumber, Optional<HeldVip>> held) {
        this.loop = loop;
        this.consensus = consensus;
        this.held = held;
    }

    /**
     * Proposes what the log does not have yet. If that fails, the next call tries again.
     *
     * @param now this node's assignments; the same list object while they do not change
     */
    void confirm(List<AssignedVip> now) {
        if (now != wanted) {
            wanted = now;
            amended = now.stream().filter(vip -> vip.change().isPresent()).toList();
            committed
                    .keySet()
                    .retainAll(amended.stream().map(AssignedVip::grant).collect(Collectors.toSet()));
        }
        if (proposing || amended.isEmpty()) {
            return;
        }
        List<ConfirmAmendment> news = amended.stream()
                .flatMap(vip -> confirmation(vip).stream())
                .filter(command -> !command.equals(committed.get(command.grant())))
                .limit(Consensus.COMMANDS_TOGETHER)
                .toList();
        if (!news.isEmpty()) {
            proposing = true;
            loop.whenDone(consensus.propose(List.<Command>copyOf(news)), (outcomes, failure) -> {
                proposing = false;
                if (failure == null) {
                    news.forEach(command -> committed.put(command.grant(), command));
                }
            });
        }
    }

    /** Empty while an address that the VIP has lost is still on an interface. */
    private Optional<ConfirmAmendment> confirmation(AssignedVip vip) {
        List<InetAddress> bound = held.apply(vip.grant()).map(HeldVip::ips).orElse(List.of());
        return vip.change()
                .filter(change -> vip.ips().containsAll(bound))
                .map(change -> new ConfirmAmendment(
                        vip.vip(),
                        vip.grant(),
                        change.revision(),
                        change.added().stream()
                                .filter(ip -> !bound.contains(ip))
                                .toList()));
    }
}
