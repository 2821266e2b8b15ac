package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.api.Finding;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * A message that one agent sends to another in a datagram.
 *
 * <p>Agents drop datagrams with unknown bytes. So a new field is added at the end of its message as an {@link Optional}, and is
 * only sent when the cluster's feature level guarantees that every member can read it. {@link FeatureLevel} explains how to add
 * one. Members learn the level from {@link AskLevel}.
 */
public sealed interface Message {
    /** Whether a lease expires if messages like this one wait too long. They take priority over the agent's other work. */
    default boolean keepsLease() {
        return this instanceof Renew || this instanceof Ack;
    }

    /**
     * Whether this is a request for a vote on a lease, or such a vote. These messages are handled even while the agent is blocked
     * in a kernel call.
     */
    default boolean isVoting() {
        return keepsLease() || this instanceof Refusal || this instanceof Close || this instanceof Settle;
    }

    /** A message inside a formed cluster; agents of another cluster drop it. */
    sealed interface InCluster extends Message {
        UUID clusterId();
    }

    /** A node's report about itself, valid until its session ends. */
    sealed interface SessionReport extends InCluster {
        SessionId session();
    }

    /**
     * A node asks a voter to acknowledge its session.
     *
     * @param round increases by one with each renewal of the session; an ack names the round it answers
     * @param version the voter set under which the sender will count the acks, exclusively
     * @param promise how long the voter must not close the session after it has acknowledged; zero in a probe
     * @param eligible whether the sender could hold a VIP now: carrier up, not stopping, answered in time
     * @param raftIncarnation the number of the sender's current Raft peer
     * @param holdingPages the number of pages of {@code holding}. Each renewal contains the page that belongs to its
     *     {@code round}. If there are several pages, an empty one carries no information
     * @param holding the VIPs on the sender's interfaces now, in {@link Holding#ORDER}
     */
    record Renew(
            UUID clusterId,
            SessionId session,
            long round,
            VoterSetVersion version,
            Duration promise,
            boolean eligible,
            long raftIncarnation,
            int holdingPages,
            List<Holding> holding)
            implements InCluster {
        public Renew {
            holding = List.copyOf(holding);
        }
    }

    /**
     * A VIP on one of the sender's interfaces. A VIP with several interfaces has a holding for each.
     *
     * @param grant the assignment under which the address is bound
     * @param mac MAC address of the interface, the low 48 bits
     * @param sinceMillis when it was bound, by the holder's wall clock, for display only
     */
    record Holding(GrantNumber grant, long mac, String interfaceName, long sinceMillis) {
        /** IFNAMSIZ in {@code linux/if.h}, without the terminating NUL. */
        public static final int LONGEST_INTERFACE_NAME = 15;

        public static final Comparator<Holding> ORDER =
                Comparator.comparing(Holding::grant).thenComparing(Holding::interfaceName);
    }

    /**
     * A voter acknowledged a renewal: it will not close the session for the requested duration.
     *
     * @param known the voter's applied state for the sender of the renewal
     */
    record Ack(UUID clusterId, SessionId session, long round, VoterSetVersion version, Knowledge known)
            implements InCluster {}

    /** A voter has refused to acknowledge a renewal. */
    record Refusal(UUID clusterId, SessionId session, long round, RefusalReason reason, Knowledge known)
            implements InCluster {}

    /** A voter pushes its applied state to a node, so that a new holder need not wait for replication. */
    record Notice(UUID clusterId, Knowledge known) implements InCluster {}

    /**
     * The part of a voter's applied log that concerns one other node. It is committed, so it may be stale but is never wrong.
     *
     * @param about the node that it concerns. Another node may have taken over the destination address in the meantime, and must
     *     ignore it
     * @param appliedIndex log index up to which the voter has applied
     * @param leader the Raft leader as the voter sees it; a hint
     * @param voters the voter set in effect at that index
     * @param member whether the node is a member at that index
     * @param openEpoch the epoch of the node's open session at that index, 0 for none
     * @param assignments assignments to the node's open session; a page of them if they do not fit one datagram
     */
    record Knowledge(
            NodeId about,
            long appliedIndex,
            Optional<NodeId> leader,
            VoterSet voters,
            MemberState member,
            long openEpoch,
            List<AssignedVip> assignments) {
        public Knowledge {
            assignments = List.copyOf(assignments);
        }

        /** Returns a copy with other assignments. */
        public Knowledge with(List<AssignedVip> others) {
            return new Knowledge(about, appliedIndex, leader, voters, member, openEpoch, others);
        }
    }

    /** A node's membership, according to the log. */
    enum MemberState {
        /** Not known at that index. */
        UNKNOWN,
        MEMBER,
        /** Removed. The id can never be used again. */
        REMOVED
    }

    /**
     * An assignment as the holder needs it.
     *
     * @param interfaceChoice how to choose the interface
     * @param revoked whether the holder has to remove the addresses and release the grant
     * @param probe set if no node has had the addresses yet. They have to be probed first, and this policy decides what to do if
     *     another machine has them
     * @param change set while the holder has not confirmed a change of the VIP under this grant
     */
    record AssignedVip(
            String vip,
            GrantNumber grant,
            List<VipAddress> addresses,
            InterfaceChoice interfaceChoice,
            boolean revoked,
            Optional<ConflictPolicy> probe,
            Optional<Amended> change) {
        public AssignedVip {
            if (addresses.isEmpty()) {
                throw new IllegalArgumentException("a virtual IP has at least one address");
            }
            addresses = List.copyOf(addresses);
        }

        /** An assignment without an unconfirmed change. */
        public AssignedVip(
                String vip,
                GrantNumber grant,
                List<VipAddress> addresses,
                InterfaceChoice interfaceChoice,
                boolean revoked,
                Optional<ConflictPolicy> probe) {
            this(vip, grant, addresses, interfaceChoice, revoked, probe, Optional.empty());
        }

        /** Orders what the voters report about one grant. */
        public long revision() {
            return change.map(c -> c.revision().value()).orElse(0L);
        }

        public List<InetAddress> ips() {
            return addresses.stream().map(VipAddress::ip).toList();
        }

        /** The addresses that have to be probed while the others are served. */
        public List<InetAddress> added() {
            return change.map(Amended::added).orElse(List.of());
        }

        /** Restricts this assignment to the matching addresses. At least one must match. */
        public AssignedVip only(Predicate<InetAddress> which) {
            List<VipAddress> some =
                    addresses.stream().filter(a -> which.test(a.ip())).toList();
            return new AssignedVip(vip, grant, some, interfaceChoice, revoked, probe);
        }

        /** Converts an assignment from the replicated state. */
        public static AssignedVip of(Vip vip, Assignment assignment) {
            return new AssignedVip(
                    vip.name(),
                    assignment.grant(),
                    assignment.addresses(),
                    assignment.interfaceChoice(),
                    assignment.revoked(),
                    Optional.of(vip.definition().conflictPolicy()).filter(policy -> assignment.probeFirst()),
                    assignment
                            .amendment()
                            .filter(amendment -> !assignment.revoked())
                            .map(amendment -> new Amended(
                                    amendment.revision(),
                                    vip.added().orElse(List.of()),
                                    vip.definition().conflictPolicy())));
        }
    }

    /**
     * A change of a VIP under its grant.
     *
     * @param added the addresses that no node has bound yet, in order; never all of the VIP's addresses
     * @param policy what to do if another machine has one of them
     */
    record Amended(DefinitionNumber revision, List<InetAddress> added, ConflictPolicy policy) {
        public Amended {
            added = List.copyOf(added);
        }
    }

    /**
     * The leader asks a voter to close a session, or, with {@code dryRun}, whether it would.
     *
     * @param version the current voter set, under which the answers will be counted
     */
    record Close(UUID clusterId, SessionId session, VoterSetVersion version, boolean dryRun) implements InCluster {}

    /** The answer to {@link Close}. */
    record CloseReply(UUID clusterId, SessionId session, VoterSetVersion version, boolean dryRun, CloseVerdict verdict)
            implements InCluster {}

    /**
     * The leader asks a voter of {@code version} never again to acknowledge a renewal of that version or an older one, and to
     * confirm once all its acks for those versions have expired.
     */
    record Settle(UUID clusterId, VoterSetVersion version) implements InCluster {}

    /**
     * The answer to {@link Settle}.
     *
     * @param settled whether the promise is on disk and no ack under {@code version} or an older one is still valid
     */
    record SettleReply(UUID clusterId, VoterSetVersion version, boolean settled) implements InCluster {}

    /**
     * A holder tells the leader that it has removed VIPs and releases their grants, so that the releases and the next assignments
     * can be in one log entry. The holder also proposes the releases itself, because this message may be lost.
     */
    record Released(UUID clusterId, SessionId session, List<GivenBack> grants) implements InCluster {
        public Released {
            grants = List.copyOf(grants);
        }
    }

    /** A grant that its holder has released, and the reason. */
    record GivenBack(String vip, GrantNumber grant, TransitionReason reason) {}

    /**
     * A node tells the voters which VIPs it cannot serve, for use in placement. The list is always complete, in several pages if
     * necessary. It is sent after each change and repeated periodically.
     *
     * @param sequence increases with each change within the session
     * @param page from 0
     * @param pages the number of pages, at least 1
     * @param upTo the newest definition that the sender knows, 0 for none. The message does not cover newer ones
     */
    record Abilities(
            UUID clusterId,
            SessionId session,
            long sequence,
            int page,
            int pages,
            long upTo,
            List<Inability> inabilities)
            implements SessionReport {
        /** The largest number of pages. */
        public static final int MOST_PAGES = 255;

        public Abilities {
            if (pages < 1 || pages > MOST_PAGES || page < 0 || page >= pages) {
                throw new IllegalArgumentException("page " + page + " of " + pages);
            }
            inabilities = List.copyOf(inabilities);
        }
    }

    /**
     * A VIP that a node cannot serve, or only with a lower priority.
     *
     * @param loweredBy the amount by which the node's priority is lowered, if that is the reason
     */
    record Inability(DefinitionNumber definition, InabilityReason reason, int loweredBy) {
        public Inability(DefinitionNumber definition, InabilityReason reason) {
            this(definition, reason, 0);
        }
    }

    /** Why a node cannot serve a VIP. */
    enum InabilityReason {
        /** Its health checks have no result yet. */
        UNCHECKED,
        /** One of its health checks fails. */
        UNHEALTHY,
        /** The node's lease timing is not the one that the VIP needs. */
        OTHER_TIMING,
        /** The VIP's interface, given by name, pattern or subnet, does not exist, is down, or has no carrier. */
        NO_INTERFACE,
        /**
         * The node can serve the VIP, but checks with a weight fail.
         */
        LOWERED,
        /** The VIP is routed, and the node has no established BGP session. */
        NO_BGP_SESSION,
        /** The VIP is attached by a provider program, and the node has none. */
        NO_PROVIDER,
        /** The node's provider program keeps failing. The node is a last resort. */
        PROVIDER_FAILING,
        /** The provider attaches the VIP's /64 as a whole, and the node lacks the first VIP in it. */
        SUBNET_ELSEWHERE,
        /** The node cannot open a gate for an address family of the VIP. */
        FENCE_FAILING,
        /** The node cannot bind an address of the VIP. */
        CANNOT_BIND,
        /** The node cannot send frames on the VIP's interface. The node is a last resort. */
        CANNOT_ANNOUNCE,
        /** The node cannot control the VIP's units. Needs level 6. */
        UNITS_UNUSABLE,
        /** One of the VIP's units has recently failed on the node. Needs level 6. */
        UNIT_FAILED,
        /** The role check has no result yet. */
        ROLE_UNCHECKED,
        /** The role check fails. */
        NO_ROLE,
        /** The role check has never passed since the agent started, moments ago. The service may still be starting. */
        NO_ROLE_YET,
        /** The role check began to fail moments ago, while the role was disputed. The service may only be restarting. */
        ROLE_JUST_LOST;

        /** Whether it is about the role check. A report has such a reason in addition to any other for the same VIP. */
        public boolean isAboutRole() {
            return this == ROLE_UNCHECKED || this == NO_ROLE || this == NO_ROLE_YET || this == ROLE_JUST_LOST;
        }
    }

    /**
     * A holder tells the leader how long it took to take VIPs over, so that the log can record the outages. The message is
     * informational and may be lost.
     */
    record Timings(UUID clusterId, SessionId session, List<Timing> timings) implements InCluster {
        public Timings {
            timings = List.copyOf(timings);
        }
    }

    /**
     * How long a takeover took on the holder's clock, measured from when the holder learned of the assignment.
     *
     * @param announced empty if no announcement could be sent
     */
    record Timing(GrantNumber grant, Duration bound, Optional<Duration> announced) {}

    /**
     * A former holder tells the leader how long the applications of revoked VIPs have been down. The message is informational.
     */
    record Downtimes(UUID clusterId, SessionId session, List<Downtime> downtimes) implements InCluster {
        public Downtimes {
            downtimes = List.copyOf(downtimes);
        }
    }

    /** @param duration from when the application stopped working until the message was sent */
    record Downtime(GrantNumber grant, Duration duration) {}

    /**
     * A node tells the leader that another machine has an address of a VIP, or that the conflict has ended. It is repeated
     * periodically, because it may be lost.
     *
     * @param claimant empty when the conflict has ended
     */
    record Conflict(UUID clusterId, SessionId session, String vip, Optional<Claimant> claimant) implements InCluster {}

    /**
     * A machine that wrongly has an address of a VIP.
     *
     * @param mac its MAC address, the low 48 bits
     */
    record Claimant(InetAddress address, long mac, ConflictKind kind) {}

    /**
     * An observer tells the leader the result of one query for an address of a VIP. From feature level 6.
     *
     * @param answered false only if no machine answered, although the holder answered the observer otherwise on that link
     */
    record Sighted(UUID clusterId, String vip, GrantNumber grant, InetAddress address, boolean answered)
            implements InCluster {}

    /**
     * A node reports to the voters the VIP addresses on its interfaces that no agent has added, so that the status can show them.
     * The message is repeated periodically, because it may be lost.
     */
    record Strays(UUID clusterId, SessionId session, List<Stray> strays) implements SessionReport {
        public Strays {
            strays = List.copyOf(strays);
        }
    }

    /**
     * An address of a VIP on an interface to which no agent has added it.
     *
     * @param address the address with its prefix on that interface
     */
    record Stray(VipAddress address, String interfaceName) {}

    /** A node tells the voters whether it reaches the segments of VIPs, for use in placement. */
    record Segments(UUID clusterId, SessionId session, List<SegmentReach> segments) implements SessionReport {
        public Segments {
            segments = List.copyOf(segments);
        }
    }

    /**
     * Whether a node reaches a segment.
     *
     * @param segment a name that is the same on all nodes: the text of an interface choice, or a subnet
     */
    record SegmentReach(String segment, Reach reach) {
        /** The segment of each address of a VIP. */
        public static List<String> segmentsOf(InterfaceChoice choice, List<VipAddress> addresses) {
            return addresses.stream()
                    .map(address -> choice.forAddress(address.ip()) instanceof InterfaceChoice.BySubnet
                            ? new VipAddress(address.subnet(), address.prefixLength()).toString()
                            : choice.forAddress(address.ip()).text())
                    .toList();
        }
    }

    /** Whether other machines answer a node on a segment. */
    enum Reach {
        CONNECTED,
        /** No machine has answered recently, or none has answered yet. */
        UNSURE,
        /** No machine has answered for so long that all nodes which were cut off together with this one have noticed. */
        CUT_OFF;

        /** After this time without an answer a node is {@link #CUT_OFF}. */
        public static final Duration CUT_OFF_AFTER = Duration.ofSeconds(3);
    }

    /**
     * A voter announces to the Raft group that it will acknowledge no more renewals under {@code version} or an older one. That
     * promise is on disk.
     *
     * @param within after this time on the sender's clock, all its acks for those versions have expired
     */
    record SettleNotice(UUID clusterId, VoterSetVersion version, Duration within) implements InCluster {}

    /**
     * A node tells the members that its agent is stopping. It repeats the message while the cluster needs its vote.
     *
     * @param epoch the epoch of its last session
     */
    record Stopping(UUID clusterId, long epoch) implements InCluster {}

    /**
     * The answer to {@link Stopping}.
     *
     * @param stays false if the sender is stopping too
     * @param dismissed whether the sender leads, and the stopping node is not part of any quorum
     */
    record StoppingReply(UUID clusterId, boolean stays, boolean dismissed) implements InCluster {}

    /** Asks for a {@link ProbeReply}. It is sent from a port other than {@code replyTo}, the sender's cluster port. */
    record Probe(UUID clusterId, ClusterAddress replyTo) implements InCluster {}

    /**
     * The answer to {@link Probe}.
     *
     * @param listening whether the sender listens on its TCP port. It does not while its Raft peer starts
     */
    record ProbeReply(UUID clusterId, boolean listening) implements InCluster {}

    /**
     * A node reports to the voters which members it cannot reach, by protocol.
     */
    record Unreachable(UUID clusterId, List<NodeId> tcp, List<NodeId> udp) implements InCluster {
        public Unreachable {
            tcp = List.copyOf(tcp);
            udp = List.copyOf(udp);
        }
    }

    /**
     * A node reports one of its findings to the voters, for the status. All are sent after a change, and repeated periodically.
     *
     * @param count how many findings the node has
     * @param index which of them this is, from 0
     * @param finding without its subject, which is the sender; empty if the node has none
     */
    record Findings(UUID clusterId, SessionId session, int count, int index, Optional<Finding> finding)
            implements SessionReport {
        /** Longer texts are truncated to this many bytes of UTF-8. */
        public static final int LONGEST_TEXT = 400;

        /** With more names a finding may not fit a datagram. */
        public static final int MOST_VIPS = 3;
    }

    /** A node reports the results of its rehearsals to the voters. */
    record Proofs(UUID clusterId, SessionId session, Proof proof) implements SessionReport {}

    /** Nodes share the clients of their VIPs, so that connections can be reset when a VIP moves. */
    record AboutClients(UUID clusterId, ClientMessage body) implements InCluster {}

    /** A member asks another whether it could hold a VIP with a definition that is not in the log. From feature level 6. */
    sealed interface Trial extends InCluster {
        /**
         * One page of the question. All are repeated until the answer arrives.
         *
         * @param vip the name under which the VIP is served now
         * @param page from 0
         * @param text a part of the definition's JSON, in Base64
         */
        record Ask(UUID clusterId, long id, String vip, int page, int pages, String text) implements Trial {
            public static final int LONGEST_TEXT = 850;

            public Ask {
                if (page < 0 || page >= pages) {
                    throw new IllegalArgumentException("page " + page + " of " + pages);
                }
            }
        }

        /** @param objection empty if the node could hold the VIP */
        record Reply(UUID clusterId, long id, Optional<Objection> objection) implements Trial {}
    }

    /**
     * Why a node could not hold a VIP.
     *
     * @param detail for users: the address and interface, or the check and its result. It may be empty
     */
    record Objection(Cause cause, String detail) {
        /** The part of the definition that the node objects to. */
        public enum Cause {
            NOT_LISTED,
            NOT_SELECTED,
            PAUSED,
            OTHER_TIMING,
            NO_INTERFACE,
            NO_SUBNET,
            CANNOT_BIND,
            NO_FILTER,
            NO_PROVIDER,
            NO_BGP_SESSION,
            CHECK_FAILS,
            NOT_TRIED
        }
    }

    /** A member tells a node that sends no renewals where the cluster is. */
    record Beacon(UUID clusterId, VoterSet voters) implements InCluster {}

    /**
     * A node that belongs to no cluster asks to become a member.
     *
     * @param address the cluster address of the joining node
     * @param former its earlier identity, before its address changed or it was removed. No agent uses that identity any more
     */
    record Join(NodeId node, String name, ClusterAddress address, Optional<NodeId> former) implements Message {
        /** A node without an earlier identity. */
        public Join(NodeId node, String name, ClusterAddress address) {
            this(node, name, address, Optional.empty());
        }
    }

    /**
     * The answer to {@link Join}.
     *
     * @param clusterId the cluster, once the answer is {@code ACCEPTED}
     * @param voters the voters to which renewals are sent, once accepted
     * @param detail what is wrong and what to do, as a text for users
     */
    record JoinReply(
            NodeId node, JoinVerdict verdict, Optional<UUID> clusterId, Optional<VoterSet> voters, String detail)
            implements Message {}

    /**
     * A voter tells a member or a joining node the cluster's feature level, and asks which one it supports.
     */
    record AskLevel(UUID clusterId, FeatureLevel level) implements InCluster {}

    /**
     * The answer to {@link AskLevel}.
     *
     * @param epoch the epoch of the sender's session, 0 for none. After a restart the node may run another release
     * @param told the cluster's level in the request
     * @param readable the highest level that the sender supports
     * @param restarted whether an earlier process of this node had sessions. Only the previous release reads it
     */
    record LevelReply(UUID clusterId, long epoch, FeatureLevel told, FeatureLevel readable, boolean restarted)
            implements InCluster {}

    /** A message to initial peers while no cluster exists. It is a step of single-decree Paxos. */
    sealed interface Founding extends Message {
        /** The node is running and belongs to no cluster, so it can take part in the founding. */
        record Hello(NodeId node, ClusterAddress address) implements Founding {}

        /** Asks for a promise to accept no ballot below {@code ballot}. */
        record Prepare(Ballot ballot) implements Founding {}

        /** The promise, with the previously accepted founder, if any. */
        record Promise(Ballot ballot, Optional<AcceptedFounder> accepted) implements Founding {}

        /** Asks to accept a founder. */
        record Accept(Ballot ballot, Founder founder) implements Founding {}

        record Accepted(Ballot ballot) implements Founding {}

        /** A higher ballot was promised already. */
        record Rejected(Ballot ballot, Ballot promised) implements Founding {}

        /** A majority of the listed peers accepted this founder. */
        record Chosen(Founder founder) implements Founding {}
    }

    /** A message about a lost cluster or a disk that was rolled back. */
    sealed interface Recovery extends Message {
        /** Before a recovery, a node asks the members whether they are running. */
        record Ask(UUID clusterId) implements Recovery {}

        /**
         * The answer to {@link Ask}.
         *
         * @param quorum whether the sender has a valid lease
         * @param logIndex the log index of its definitions; 0 if it has not read them
         * @param digest differs between nodes whose definitions differ
         */
        record Answer(UUID clusterId, boolean quorum, long logIndex, long digest, Optional<VoterSet> voters)
                implements Recovery {}

        /** A recovery has replaced the cluster. Its members must hold nothing and stop voting. */
        record Replaced(UUID clusterId, RecoveredCluster by) implements Recovery {}

        /** The answer to {@link Replaced}: the sender does not act as a member of the cluster, even after a restart. */
        record Noted(UUID clusterId, UUID successor) implements Recovery {}

        /** The last generation of each of the sender's recent runs, oldest first. From feature level 6. */
        record History(UUID clusterId, List<DiskGeneration> history) implements Recovery {
            public History {
                history = List.copyOf(history);
            }
        }

        /** The answer to {@link History}: the newest generation of that node's disk that the sender has seen. */
        record HistoryReply(UUID clusterId, NodeId about, Optional<DiskGeneration> seen) implements Recovery {}

        /** The sender is a new node, and replaces the member at its address, whose disk was rolled back. */
        record RolledBack(UUID clusterId) implements Recovery {}
    }

    /** Asks whichever agent runs at an address for its state. */
    record AskState(UUID clusterId) implements Message {}

    /** The answer to {@link AskState}. */
    record StateReply(PeerState state) implements Message {}

    /** A message during a change of the cluster secret. It names the sender's newest secret, without revealing it. */
    sealed interface Rotation extends Message {
        long secretId();

        /** Asks a member which secret it has. */
        record Ask(long nonce, long secretId) implements Rotation {}

        /** The answer to {@link Ask}, with its nonce. */
        record Answer(long nonce, long secretId) implements Rotation {}
    }

    /** A Paxos ballot: ordered by number, then by proposer. */
    record Ballot(long number, NodeId proposer) implements Comparable<Ballot> {
        @Override
        public int compareTo(Ballot other) {
            int byNumber = Long.compare(number, other.number);
            return byNumber != 0 ? byNumber : proposer.compareTo(other.proposer);
        }
    }

    /** The founder, and the id of the new cluster. */
    record Founder(NodeId node, ClusterAddress address, UUID clusterId) {}

    /** A founder accepted under a ballot. */
    record AcceptedFounder(Ballot ballot, Founder founder) {}

    /** A voter's response to a request to close a session. */
    enum CloseVerdict {
        /** The session is closed durably. For a dry run: it could be closed. */
        CLOSED,
        /** An ack of this voter is still valid. */
        STILL_PROMISED,
        /** This voter restarted so recently that promises it has forgotten may still be valid. */
        QUARANTINED
    }

    /** A member's response to a join request. */
    enum JoinVerdict {
        ACCEPTED,
        /** The answering node belongs to no cluster yet, or its cluster has no quorum. The node should retry. */
        NOT_YET,
        /** The node id was removed from the cluster, or its name or address belongs to a live member. */
        REFUSED
    }

    /** Why a voter did not acknowledge a renewal. */
    enum RefusalReason {
        /** The voter has durably closed the session, or a later one of the same node. */
        SESSION_CLOSED,
        /** The voter has promised to acknowledge no renewal of that voter-set version. */
        STALE_VOTER_SET,
        /** The requested promise exceeds the maximum that any voter grants. */
        PROMISE_TOO_LONG
    }
}
