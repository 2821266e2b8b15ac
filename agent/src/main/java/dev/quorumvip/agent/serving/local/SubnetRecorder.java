package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shares {@link SeparateSubnets} through the log. A machine that starts with an interface down cannot find out by itself that
 * an address belongs there.
 */
final class SubnetRecorder {
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final AgentLoop loop;
    private final Consensus consensus;
    private final AddressKeeper keeper;
    private final Alarm look;
    private ClusterState state = ClusterState.unfounded();

    /** The VIPs that choose interfaces by subnet, and have several addresses. */
    private List<String> names = List.of();

    private boolean proposing;

    SubnetRecorder(AgentLoop loop, Consensus consensus, AddressKeeper keeper) {
        this.loop = loop;
        this.consensus = consensus;
        this.keeper = keeper;
        this.look = new Alarm(loop, this::look);
    }

    /** Call it with each new state, before anything is bound according to that state. */
    void learn(ClusterState now) {
        boolean redefined = now.lastDefinition() != state.lastDefinition()
                || now.vips().size() != state.vips().size();
        state = now;
        if (redefined) {
            names = now.vips().values().stream()
                    .filter(vip -> bySubnet(vip).count() > 1)
                    .map(Vip::name)
                    .toList();
            keeper.separateSubnets()
                    .retain(vips().flatMap(SubnetRecorder::bySubnet).collect(Collectors.toSet()));
            if (!names.isEmpty()) {
                look.within(Duration.ZERO);
            }
        }
        keeper.requireSubnets(
                vips().flatMap(vip -> vip.observations().separate().stream()).collect(Collectors.toSet()));
    }

    private Stream<Vip> vips() {
        return names.stream().flatMap(name -> state.vip(name).stream()).filter(vip -> !vip.deleted());
    }

    private static Stream<InetAddress> bySubnet(Vip vip) {
        return vip.definition().addresses().stream()
                .map(VipAddress::ip)
                .filter(ip -> vip.definition().interfaceChoice().forAddress(ip) instanceof InterfaceChoice.BySubnet);
    }

    /** The subnets are found while this node checks its eligibility, which it does at the same interval. */
    private void look() {
        if (names.isEmpty()) {
            return;
        }
        look.within(LOOK_AGAIN);
        if (proposing || !state.level().covers(FeatureLevel.SIXTH)) {
            return;
        }
        List<Command> news =
                vips().flatMap(this::news).limit(Consensus.COMMANDS_TOGETHER).toList();
        if (!news.isEmpty()) {
            proposing = true;
            loop.whenDone(consensus.propose(news), (outcomes, failure) -> proposing = false);
        }
    }

    private Stream<Command> news(Vip vip) {
        List<InetAddress> found =
                bySubnet(vip).filter(keeper.separateSubnets()::wasFound).toList();
        return vip.observations().separate().containsAll(found)
                ? Stream.empty()
                : Stream.of(new Command.RecordSeparateSubnets(vip.name(), vip.number(), found));
    }
}
