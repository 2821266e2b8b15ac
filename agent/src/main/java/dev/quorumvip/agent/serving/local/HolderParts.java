package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lifecycle.Journal;
import dev.quorumvip.agent.quorum.lifecycle.NodeParts;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.HolderMetrics;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.fence.PortFilter;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.unit.VipUnits;
import java.time.Duration;
import java.util.Map;

/** The components that an agent needs to hold VIPs and report on them. */
public interface HolderParts extends NodeParts, VipUnits.Parts {
    MonotonicClock clock();

    @Override
    Journal journal();

    AddressTable addresses();

    LinkTable links();

    RouteTable routes();

    Announcer announcer();

    /** The advertisement methods that this machine supports besides layer 2. */
    Map<Advertise, Advertiser.Factory> advertisers();

    Fence fence();

    /** Limits the ports of VIPs. */
    PortFilter ports();

    /** Source-NATs forwarded traffic to this node's VIPs. */
    SourceNat sourceNat();

    LeaseTiming timing();

    /** The interface for VIPs whose definition names none. */
    DefaultInterface nodeDefault();

    /** Runs this node's health checks. */
    EligibilityReporter.Checks checks();

    /** Runs the user's hooks when this node acquires or loses a VIP. */
    HookWatch hooks();

    /** Collects the components' findings about this machine. */
    @Override
    FindingBoard findings();

    HolderMetrics metrics();

    @Override
    default Duration promise() {
        return fence().plan().promise();
    }
}
