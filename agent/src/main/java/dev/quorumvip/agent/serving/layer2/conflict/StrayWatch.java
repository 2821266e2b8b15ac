package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import dev.quorumvip.agent.serving.holder.StrayAddresses;
import dev.quorumvip.agent.serving.holder.StrayAddresses.Sought;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds VIPs' addresses on this node that no agent has added, and reports them. For clients they are the same as an
 * address conflict with another machine.
 *
 * <ul>
 *   <li>After a change of definitions, addresses or interfaces it looks for such addresses, once for many changes.
 *   <li>If clients can reach one, it reports a conflict to the leader, and repeats that while the address is there.
 *   <li>When the last one of a VIP has gone, it reports the end of the conflict, twice.
 *   <li>It blocks the {@linkplain ClaimedAddresses claimed addresses} in the kernel fence, even before they appear here.
 * </ul>
 *
 * <p>Call it only on the loop's thread.
 */
final class StrayWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StrayWatch.class);

    /** How long to wait for more events, because many addresses may change together. */
    private static final Duration LOOK_WITHIN = Duration.ofMillis(50);

    /**
     * The first report is repeated early: it may be lost, or the leader may just be changing, as after a first
     * assignment.
     */
    private static final Duration TELL_SOON_AGAIN = Duration.ofSeconds(1);

    private final StrayAddresses addresses;
    private final AddressTable local;
    private final SegmentMonitor segment;
    private final Alarm look;
    private final Alarm again;
    private final Alarm readClaims;
    private List<Sought> vips = List.of();
    private Set<InetAddress> ips = Set.of();
    private List<StrayAddress> strays = List.of();
    private Supplier<ClaimedAddresses> claims = () -> ClaimedAddresses.NONE;
    private @Nullable ClaimedAddresses claimed;
    private Set<String> over = Set.of();

    StrayWatch(AgentLoop loop, StrayAddresses addresses, AddressTable local, SegmentMonitor segment) {
        this.local = local;
        this.addresses = addresses;
        this.segment = segment;
        this.look = new Alarm(loop, this::look);
        this.again = new Alarm(loop, this::again);
        this.readClaims = new Alarm(loop, this::readClaims);
    }

    /** Sets the definitions of all VIPs, including those that only other nodes may hold. */
    void learn(Map<String, VipDefinition> all) {
        vips = all.entrySet().stream()
                .map(vip -> Sought.of(vip.getKey(), vip.getValue()))
                .toList();
        ips = all.values().stream()
                .flatMap(vip -> vip.addresses().stream())
                .map(address -> address.ip())
                .collect(Collectors.toSet());
        look.within(LOOK_WITHIN);
    }

    /** @param now is called later, and only once for many changes, so that a failover does not wait for it */
    void claimed(Supplier<ClaimedAddresses> now) {
        claims = now;
        readClaims.within(LOOK_WITHIN);
    }

    private void readClaims() {
        ClaimedAddresses before = claimed;
        claimed = claims.get();
        if (!claimed.equals(before)) {
            look();
        }
    }

    /** An interface or an address has changed. */
    void observe(NetworkEvent event) {
        boolean concerned = switch (event) {
            case NetworkEvent.AddressAdded(BoundAddress address) ->
                ips.contains(address.ip()) || (!address.ours() && !strays.isEmpty());
            case NetworkEvent.AddressRemoved removed -> !strays.isEmpty();
            case NetworkEvent.LinkChanged changed -> true;
            case NetworkEvent.LinkRemoved removed -> true;
            case NetworkEvent.Resync resync -> true;
        };
        if (concerned) {
            look.within(LOOK_WITHIN);
        }
    }

    /** A new session has begun. Reports have to be repeated, because the leader ignores those of older sessions. */
    void sessionOpened() {
        tell();
    }

    private void look() {
        List<StrayAddress> before = strays;
        try {
            strays = vips.isEmpty() ? List.of() : addresses.of(vips);
            if (claimed != null) {
                segment.block(claimed.ips().isEmpty() ? Set.of() : claimed.toBlock(strays, local.list()));
            }
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list addresses to look for stray VIPs");
            look.within(SegmentMonitor.TELL_AGAIN);
            return;
        }
        if (strays.equals(before)) {
            return;
        }
        strays.stream().filter(stray -> !before.contains(stray)).forEach(this::appeared);
        over = new HashSet<>(answered(before));
        over.removeAll(answered(strays));
        over.forEach(vip -> LOG.atInfo()
                .addKeyValue("vip", vip)
                .log("the VIP's address, which no agent added, is gone from this node"));
        tell();
        again.within(TELL_SOON_AGAIN);
    }

    private void appeared(StrayAddress stray) {
        if (stray.answered()) {
            LOG.atWarn()
                    .addKeyValue("vip", stray.vip())
                    .addKeyValue("address", stray.address())
                    .addKeyValue("interface", stray.link().name())
                    .log(
                            "this node has a stray copy of the VIP's address, and no agent added it: "
                                    + "remove the address with '{}'",
                            stray.remedy());
            segment.noticed(ConflictKind.SEEN_BY_WITNESS);
        }
    }

    private void again() {
        tell();
        over = Set.of();
        if (!strays.isEmpty()) {
            again.within(SegmentMonitor.TELL_AGAIN);
        }
    }

    private void tell() {
        over.forEach(vip -> segment.tellLeader(vip, Optional.empty()));
        strays.stream().filter(StrayAddress::answered).forEach(this::tell);
        List<Stray> places = strays.stream()
                .filter(stray -> stray.answered() || segment.isAccused(stray.vip()))
                .map(stray -> new Stray(stray.address(), stray.link().name()))
                .toList();
        segment.tellVoters(places);
    }

    private void tell(StrayAddress stray) {
        segment.tellLeader(
                stray.vip(),
                Optional.of(
                        new Claimant(stray.address().ip(), stray.link().mac().bits(), ConflictKind.SEEN_BY_WITNESS)));
    }

    private static Set<String> answered(List<StrayAddress> strays) {
        return strays.stream()
                .filter(StrayAddress::answered)
                .map(StrayAddress::vip)
                .collect(Collectors.toSet());
    }
}
