package dev.quorumvip.agent.serving;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Dispatches each VIP to the advertiser that its definition selects. If the selection changes, a held VIP stays bound and moves
 * to the new advertiser.
 */
public final class Advertisers implements Advertiser {
    private record Advertisement(
            Advertise mode, HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {}

    private final Advertiser layer2;
    private final Map<Advertise, Advertiser> byMode = new EnumMap<>(Advertise.class);
    private final Function<AssignedVip, VipDefinition> definitions;
    private final Listener listener;
    private final Map<GrantNumber, Advertisement> active = new HashMap<>();

    /** Grants that were bound without an address probe. A probe after a change to layer 2 would unbind them. */
    private final Set<GrantNumber> unprobed = new HashSet<>();

    private Collection<HeldVip> held = List.of();
    private List<AssignedVip> assigned = List.of();
    private List<AssignedVip> ofLayer2 = List.of();
    private List<AssignedVip> ofOthers = List.of();
    private List<AssignedVip> probed = List.of();
    private List<AssignedVip> advertisable = List.of();
    private boolean splitOutdated;
    private boolean modesOutdated;

    /** @param others the modes besides layer 2 that this machine supports */
    public Advertisers(
            Advertiser layer2,
            Map<Advertise, Factory> others,
            Function<AssignedVip, VipDefinition> definitions,
            Listener listener) {
        this.definitions = definitions;
        this.layer2 = layer2;
        this.listener = listener;
        byMode.put(Advertise.LAYER2, layer2);
        others.forEach((mode, factory) -> byMode.put(mode, factory.create(listener, layer2)));
    }

    @Override
    public Optional<InabilityReason> inability(VipDefinition vip) {
        Advertiser advertiser = byMode.get(vip.advertise());
        if (advertiser != null) {
            return advertiser.inability(vip);
        }
        return Optional.of(
                vip.advertise() == Advertise.ROUTE ? InabilityReason.NO_BGP_SESSION : InabilityReason.NO_PROVIDER);
    }

    @Override
    public void tryOut(VipDefinition vip, Consumer<Optional<InabilityReason>> then) {
        Advertiser advertiser = byMode.get(vip.advertise());
        if (advertiser == null) {
            then.accept(inability(vip));
        } else {
            advertiser.tryOut(vip, then);
        }
    }

    /** Only layer 2 probes before it binds. The result is the same list object while nothing changes. */
    @Override
    public List<AssignedVip> advertisable(List<AssignedVip> now) {
        boolean changed = now != assigned || splitOutdated;
        if (changed) {
            split(now);
        }
        List<AssignedVip> clear = layer2.advertisable(ofLayer2);
        if (changed || clear != probed) {
            probed = clear;
            advertisable = ofOthers.isEmpty()
                    ? clear
                    : Stream.concat(clear.stream(), ofOthers.stream())
                            .sorted(Comparator.comparing(AssignedVip::grant))
                            .toList();
        }
        return advertisable;
    }

    private void split(List<AssignedVip> now) {
        assigned = now;
        splitOutdated = false;
        ofOthers = now.stream().filter(vip -> modeOf(vip) != Advertise.LAYER2).toList();
        unprobed.retainAll(now.stream().map(AssignedVip::grant).collect(Collectors.toSet()));
        ofOthers.forEach(vip -> unprobed.add(vip.grant()));
        ofLayer2 = unprobed.isEmpty()
                ? now
                : now.stream()
                        .filter(vip -> modeOf(vip) == Advertise.LAYER2)
                        .map(vip -> unprobed.contains(vip.grant()) ? withoutProbe(vip) : vip)
                        .toList();
    }

    private static AssignedVip withoutProbe(AssignedVip vip) {
        return new AssignedVip(
                vip.vip(), vip.grant(), vip.addresses(), vip.interfaceChoice(), false, Optional.empty(), vip.change());
    }

    private Advertise modeOf(AssignedVip vip) {
        return definitions.apply(vip).advertise();
    }

    @Override
    public void advertise(HeldVip vip, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {
        Advertise mode = modeOf(vip.vip());
        Advertisement before = active.get(vip.vip().grant());
        if (before != null && before.mode != mode) {
            withdraw(before.held);
        }
        active.put(vip.vip().grant(), new Advertisement(mode, vip, schedule, advertised));
        advertiserOf(vip).ifPresent(advertiser -> advertiser.advertise(vip, schedule, advertised));
    }

    @Override
    public void advertiseAgain(HeldVip vip) {
        advertiserOf(vip).ifPresent(advertiser -> advertiser.advertiseAgain(vip));
    }

    @Override
    public boolean confirmed(HeldVip vip) {
        return advertiserOf(vip).filter(advertiser -> advertiser.confirmed(vip)).isPresent();
    }

    @Override
    public void withdraw(HeldVip vip) {
        advertiserOf(vip).ifPresent(advertiser -> advertiser.withdraw(vip));
        active.remove(vip.vip().grant());
    }

    @Override
    public void handOver(Collection<GrantNumber> grants, Runnable then) {
        inTurn((advertiser, next) -> advertiser.handOver(grants, next), then);
    }

    @Override
    public void afterWithdrawal(GrantNumber grant, Runnable then) {
        inTurn((advertiser, next) -> advertiser.afterWithdrawal(grant, next), then);
    }

    private void inTurn(BiConsumer<Advertiser, Runnable> step, Runnable then) {
        Runnable all = then;
        for (Advertiser advertiser : byMode.values()) {
            Runnable next = all;
            all = () -> step.accept(advertiser, next);
        }
        all.run();
    }

    private Optional<Advertiser> advertiserOf(HeldVip vip) {
        return Optional.ofNullable(active.get(vip.vip().grant())).map(current -> byMode.get(current.mode));
    }

    @Override
    public void reschedule() {
        byMode.values().forEach(Advertiser::reschedule);
    }

    /** Also switches VIPs to their new advertiser, because this is called only while the node may advertise. */
    @Override
    public OptionalLong tick() {
        if (modesOutdated) {
            modesOutdated = false;
            followDefinitions();
        }
        OptionalLong first = OptionalLong.empty();
        for (Advertiser advertiser : byMode.values()) {
            OptionalLong due = advertiser.tick();
            if (due.isPresent() && (first.isEmpty() || due.getAsLong() - first.getAsLong() < 0)) {
                first = due;
            }
        }
        return first;
    }

    private void followDefinitions() {
        List<Advertisement> changed = active.values().stream()
                .filter(current -> current.mode != modeOf(current.held.vip()))
                .toList();
        if (!changed.isEmpty()) {
            changed.forEach(current -> advertise(current.held, current.schedule, current.advertised));
            holds(held);
            listener.changed();
        }
    }

    @Override
    public void observe(NetworkEvent event) {
        byMode.values().forEach(advertiser -> advertiser.observe(event));
    }

    @Override
    public void observe(ClusterState state) {
        byMode.values().forEach(advertiser -> advertiser.observe(state));
    }

    /** Each advertiser gets its part of {@code own}, and all of {@code all}. */
    @Override
    public void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {
        splitOutdated = true;
        modesOutdated = true;
        byMode.forEach((mode, advertiser) -> advertiser.defined(
                own.stream().filter(vip -> vip.advertise() == mode).toList(), all));
    }

    @Override
    public void holds(Collection<HeldVip> now) {
        held = now;
        byMode.forEach((mode, advertiser) -> advertiser.holds(
                now.stream().filter(vip -> modeOf(vip.vip()) == mode).toList()));
    }
}
