package dev.quorumvip.agent.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class AdvertisersTest implements Advertiser.Listener {
    private static final VipAddress ADDRESS = VipAddress.parse("192.0.2.5/32");
    private static final AssignedVip WEB = new AssignedVip(
            "web",
            new GrantNumber(7),
            List.of(ADDRESS),
            new InterfaceChoice.NodeDefault(),
            false,
            Optional.of(ConflictPolicy.REFUSE));
    private static final HeldVip HELD =
            new HeldVip(WEB, new LiveLink(new Link(2, "eth0", MacAddress.ZERO, true, true)), 0, 0);

    private final List<String> calls = new ArrayList<>();
    private final Recorder layer2 = new Recorder("layer2");
    private final Recorder route = new Recorder("route");
    private VipDefinition definition = VipDefinition.of(ADDRESS);
    private final Advertisers all = new Advertisers(
            layer2, Map.of(Advertise.ROUTE, (listener, segment) -> route), vip -> this.definition, this);

    @Test
    void onlyLayer2VipsAreProbed() {
        List<AssignedVip> assigned = List.of(WEB);
        assertThat(all.advertisable(assigned)).isEmpty();

        define(Advertise.ROUTE);

        assertThat(all.advertisable(assigned)).containsExactly(WEB).isSameAs(all.advertisable(assigned));
    }

    @Test
    void aHeldVipChangesItsAdvertiserWithoutBeingProbed() {
        define(Advertise.ROUTE);
        bind();
        assertThat(layer2.held).isEmpty();

        define(Advertise.LAYER2);
        assertThat(all.advertisable(List.of(WEB)))
                .extracting(AssignedVip::grant)
                .containsExactly(WEB.grant());
        assertThat(calls).as("nothing is sent without a lease").containsExactly("route advertises");
        all.tick();

        assertThat(calls).containsExactly("route advertises", "route withdraws", "layer2 advertises", "changed");
        assertThat(layer2.held).containsExactly(HELD);
        assertThat(route.held).isEmpty();
    }

    @Test
    void aModeThatTheMachineLacksIsNeverConfirmed() {
        define(Advertise.PROVIDER);
        bind();

        assertThat(all.inability(definition)).contains(InabilityReason.NO_PROVIDER);
        assertThat(all.confirmed(HELD)).isFalse();
        assertThat(calls).isEmpty();
    }

    @Test
    void theReleaseWaitsForEveryAdvertiser() {
        all.afterWithdrawal(WEB.grant(), () -> calls.add("released"));
        route.waiting.forEach(Runnable::run);
        assertThat(calls).isEmpty();

        layer2.waiting.forEach(Runnable::run);

        assertThat(calls).containsExactly("released");
    }

    private void define(Advertise mode) {
        definition = VipDefinition.of(ADDRESS).advertisedBy(mode);
        all.defined(List.of(definition), Map.of("web", definition));
    }

    private void bind() {
        all.advertisable(List.of(WEB));
        all.advertise(HELD, () -> VipDefinition.DEFAULT_ANNOUNCEMENT, () -> {});
        all.holds(List.of(HELD));
    }

    @Override
    public void changed() {
        calls.add("changed");
    }

    @Override
    public boolean mayHold() {
        return true;
    }

    @Override
    public void failed(AssignedVip vip) {
        calls.add("failed");
    }

    /** Its probes never end. */
    private final class Recorder implements Advertiser {
        private final String name;
        private final List<Runnable> waiting = new ArrayList<>();
        private Collection<HeldVip> held = List.of();

        Recorder(String name) {
            this.name = name;
        }

        @Override
        public List<AssignedVip> advertisable(List<AssignedVip> assigned) {
            return assigned.stream().allMatch(vip -> vip.probe().isEmpty()) ? assigned : List.of();
        }

        @Override
        public void advertise(HeldVip vip, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {
            calls.add(name + " advertises");
        }

        @Override
        public void advertiseAgain(HeldVip vip) {}

        @Override
        public void withdraw(HeldVip vip) {
            calls.add(name + " withdraws");
        }

        @Override
        public void afterWithdrawal(GrantNumber grant, Runnable then) {
            waiting.add(then);
        }

        @Override
        public void holds(Collection<HeldVip> now) {
            held = now;
        }
    }
}
