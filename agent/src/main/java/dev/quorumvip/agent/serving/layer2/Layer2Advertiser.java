package dev.quorumvip.agent.serving.layer2;

import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.conflict.SegmentMonitor;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Advertises VIPs by ARP and neighbour discovery, after a probe has shown that no other machine has their addresses. */
public final class Layer2Advertiser implements Advertiser {
    private final Announcer announcer;
    private final Supplier<SegmentMonitor> segment;

    /** @param segment is supplied later, because it watches the holder that uses this advertiser */
    public Layer2Advertiser(Announcer announcer, Supplier<SegmentMonitor> segment) {
        this.announcer = announcer;
        this.segment = segment;
    }

    @Override
    public List<AssignedVip> advertisable(List<AssignedVip> assigned) {
        return segment.get().bindable(assigned);
    }

    @Override
    public void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {
        announcer.advertise(held, schedule, advertised);
    }

    @Override
    public void advertiseAgain(HeldVip held) {
        announcer.advertiseAgain(held);
    }

    @Override
    public void withdraw(HeldVip held) {
        announcer.withdraw(held);
    }

    @Override
    public void reschedule() {
        announcer.reschedule();
    }

    @Override
    public OptionalLong tick() {
        return announcer.tick();
    }

    @Override
    public void observe(NetworkEvent event) {
        segment.get().observe(event);
        announcer.observe(event);
    }

    @Override
    public void observe(ClusterState state) {
        segment.get().observe(state);
    }

    @Override
    public void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {
        segment.get().learn(all);
        segment.get().defined(own);
    }

    @Override
    public void holds(Collection<HeldVip> held) {
        segment.get().holds(held);
    }
}
