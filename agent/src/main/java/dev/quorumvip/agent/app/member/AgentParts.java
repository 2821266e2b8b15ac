package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lifecycle.Journal;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.fence.PortFilter;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.serving.local.HolderParts;
import dev.quorumvip.agent.serving.unit.UnitSupervisor;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.SortedMap;

/** What all parts of the agent share. {@link Assembly} makes it from a {@link Host} and {@link MemberSettings}. */
public record AgentParts(
        NodeId self,
        ClusterAddress address,
        AgentLoop loop,
        MonotonicClock clock,
        InstantSource wallClock,
        Outbox outbox,
        Consensus consensus,
        Journal journal,
        LeaseVoter leaseVoter,
        AddressTable addresses,
        LinkTable links,
        RouteTable routes,
        Announcer announcer,
        Map<Advertise, Advertiser.Factory> advertisers,
        Fence fence,
        PortFilter ports,
        SourceNat sourceNat,
        LeaseTiming timing,
        DefaultInterface nodeDefault,
        SortedMap<String, String> labels,
        VoterRules voterRules,
        Duration downgradeWindow,
        EligibilityReporter.Checks checks,
        HookWatch hooks,
        UnitSupervisor units,
        FindingBoard findings,
        AgentMetrics metrics)
        implements HolderParts {}
