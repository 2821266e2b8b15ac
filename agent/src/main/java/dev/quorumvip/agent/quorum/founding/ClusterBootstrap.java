package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.JoinAnswers;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEffect;
import dev.quorumvip.agent.quorum.founding.FoundingMachine.FoundingEvent;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Founds or joins a cluster.
 *
 * <ul>
 *   <li>With --initial-peers, it takes part in the founding until a founder is chosen or a cluster is discovered.
 *   <li>With --join, or once a founder or a cluster is known, it sends join requests until it gets an answer.
 *   <li>With --await-founding, it waits for an instruction to do one of these.
 *   <li>With none of these, it first checks whether a cluster already knows this address, in which case this node is a member
 *       that has lost its disk. If not, it founds a single-node cluster.
 * </ul>
 */
public final class ClusterBootstrap {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);

    /**
     * How long to listen for a cluster. The leader sends silent members a beacon twice a second, so four missed beacons mean that
     * there is no cluster.
     */
    static final Duration LISTEN = Duration.ofSeconds(2);

    private static final Duration ASK_AGAIN = Duration.ofMillis(250);
    private static final Duration FOUNDING_TICK = Duration.ofMillis(50);
    private static final Duration CONTACT_LASTS = Duration.ofSeconds(2);
    private static final Duration LOG_AGAIN = Duration.ofSeconds(10);

    /** Receives the result, once. */
    public interface Owner {
        /** This node must found the cluster. */
        void found(UUID clusterId);

        /** A cluster has accepted this node. Returns false if this node belongs to another cluster and must keep asking. */
        boolean joined(UUID clusterId, VoterSet voters);

        /** Whether a founding may proceed now. It may not while a cluster may exist whose datagrams this node cannot read. */
        boolean mayFound();
    }

    private final NodeId self;
    private final String name;
    private final ClusterAddress address;
    private final Optional<NodeId> former;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final FoundingStore store;
    private final Owner owner;
    private final SequencedSet<ClusterAddress> contacts = new LinkedHashSet<>();
    private @Nullable FoundingMachine founding;
    private MembershipState state;
    private Optional<String> lastAnswer = Optional.empty();
    private boolean refused;
    private long answerLoggedAt;

    /** A member asks for the feature level in reply to each join request, before it proposes the admission. */
    private OptionalLong askedLevelAt = OptionalLong.empty();

    private boolean asking;
    private boolean done;

    /**
     * @param former this node's earlier identity, if it belonged to a cluster
     * @param awaits whether this node waits for an instruction
     */
    public ClusterBootstrap(
            NodeId self,
            String name,
            ClusterAddress address,
            Optional<NodeId> former,
            boolean awaits,
            AgentLoop loop,
            Outbox outbox,
            FoundingStore store,
            Owner owner) {
        this.self = self;
        this.name = name;
        this.address = address;
        this.former = former;
        this.state = awaits ? MembershipState.UNFORMED : MembershipState.JOINING;
        this.loop = loop;
        this.outbox = outbox;
        this.store = store;
        this.owner = owner;
    }

    public MembershipState state() {
        return state;
    }

    /** Why this node is not in a cluster yet. */
    public Diagnostic waitingFor() {
        if (state == MembershipState.UNFORMED) {
            return Diagnostic.Awaits.INSTRUCTION;
        }
        if (done || (lastAnswer.isEmpty() && othersAnswer())) {
            return Diagnostic.Awaits.WRITES;
        }
        if (state == MembershipState.FORMING) {
            return Diagnostic.Awaits.INITIAL_PEERS;
        }
        return contacts.isEmpty()
                ? Diagnostic.Awaits.CONTACT
                : new Diagnostic.NotAdmitted(List.copyOf(contacts), refused, lastAnswer);
    }

    /** Whether the network and the secret evidently work. */
    private boolean othersAnswer() {
        long now = loop.now();
        return founding != null
                ? founding.hasMajority(now)
                : askedLevelAt.isPresent() && now - askedLevelAt.getAsLong() < CONTACT_LASTS.toNanos();
    }

    /** Takes part in founding a cluster together with others. */
    public void foundWithPeers(FoundingMachine machine) {
        founding = machine;
        state = MembershipState.FORMING;
        LOG.info("waiting for a majority of the initial peers before founding the cluster");
        tickFounding();
    }

    /** Founds a single-node cluster, unless an existing cluster knows this address. */
    public void foundAlone(UUID clusterId) {
        state = MembershipState.FORMING;
        loop.after(LISTEN, () -> foundIfAlone(clusterId));
    }

    private void foundIfAlone(UUID clusterId) {
        if (done || !contacts.isEmpty()) {
            return;
        }
        if (owner.mayFound()) {
            done = true;
            owner.found(clusterId);
        } else {
            loop.after(FOUNDING_TICK, () -> foundIfAlone(clusterId));
        }
    }

    /** Asks members to accept this node. This is also used after a restart, to learn the current voters. */
    public void join(List<ClusterAddress> members) {
        contacts.addAll(members.stream().filter(m -> !m.equals(address)).toList());
        state = MembershipState.JOINING;
        if (!asking) {
            asking = true;
            ask();
        }
    }

    /** Stops sending requests, because the cluster was discovered by other means. */
    public void stop() {
        done = true;
        founding = null;
    }

    public void received(NodeId sender, ClusterAddress from, Message message) {
        if (done || (state == MembershipState.UNFORMED && !(message instanceof Message.Join))) {
            return;
        }
        switch (message) {
            case Message.Recovery _, Message.Rotation _, Message.AskState _, Message.StateReply _ -> {}
            case Message.JoinReply reply -> answered(reply);
            case Message.Founding step -> founding(sender, from, step);
            case Message.Beacon beacon ->
                heardCluster(List.copyOf(beacon.voters().members().values()));
            case Message.AskLevel ask -> {
                askedLevelAt = OptionalLong.of(loop.now());
                outbox.send(from, new Message.LevelReply(ask.clusterId(), 0, ask.level(), FeatureLevel.NEWEST, false));
            }
            case Message.Probe probe -> heardCluster(List.of(probe.replyTo()));
            case Message.InCluster other -> heardCluster(List.of(from));
            case Message.Join join -> outbox.send(join.address(), new JoinAnswers(join).notInCluster());
        }
    }

    /** These agents are members of a cluster, so this node joins it instead of founding one. */
    public void heardCluster(List<ClusterAddress> members) {
        if (done) {
            return;
        }
        if (members.stream().anyMatch(member -> !member.equals(address) && !contacts.contains(member))) {
            LOG.atInfo().addKeyValue("members", members).log("a cluster already exists: asking to join it");
        }
        founding = null;
        join(members);
    }

    private void answered(Message.JoinReply reply) {
        if (!reply.node().equals(self)) {
            return;
        }
        if (reply.verdict() == JoinVerdict.ACCEPTED
                && reply.clusterId().isPresent()
                && reply.voters().isPresent()) {
            if (owner.joined(reply.clusterId().get(), reply.voters().get())) {
                stop();
            }
            return;
        }
        boolean log =
                !lastAnswer.equals(Optional.of(reply.detail())) || loop.now() - answerLoggedAt > LOG_AGAIN.toNanos();
        lastAnswer = Optional.of(reply.detail());
        refused = reply.verdict() == JoinVerdict.REFUSED;
        if (log) {
            answerLoggedAt = loop.now();
            (refused ? LOG.atError() : LOG.atInfo())
                    .addKeyValue("reason", reply.detail())
                    .log(
                            refused
                                    ? "the cluster refuses to admit this node until you fix the cause; "
                                            + "the agent keeps asking"
                                    : "not accepted into the cluster yet: asking again");
        }
    }

    private void ask() {
        if (done) {
            asking = false;
            return;
        }
        for (ClusterAddress contact : contacts) {
            outbox.send(contact, new Message.Join(self, name, address, former));
        }
        loop.after(ASK_AGAIN, this::ask);
    }

    private void tickFounding() {
        if (founding != null && !done) {
            if (owner.mayFound()) {
                step(new FoundingEvent.Tick());
            }
            loop.after(FOUNDING_TICK, this::tickFounding);
        }
    }

    private void founding(NodeId sender, ClusterAddress from, Message.Founding message) {
        if (founding != null && owner.mayFound()) {
            step(new FoundingEvent.Received(from, sender, message));
        }
    }

    private void step(FoundingEvent event) {
        FoundingMachine machine = founding;
        if (machine == null) {
            return;
        }
        for (FoundingEffect effect : machine.step(event, loop.now())) {
            switch (effect) {
                case FoundingEffect.Send(ClusterAddress to, Message.Founding message) -> outbox.send(to, message);
                case FoundingEffect.Persist persist ->
                    store.founding(persist.record(), () -> step(new FoundingEvent.Persisted(persist.token())));
                case FoundingEffect.Found(Message.Founder founder) -> {
                    done = true;
                    founding = null;
                    owner.found(founder.clusterId());
                }
                case FoundingEffect.JoinFounder(Message.Founder founder) ->
                    // The founding machine continues, because the founder may crash before it has founded the cluster,
                    // and then needs this node's answers again.
                    join(List.of(founder.address()));
                case FoundingEffect.FounderLost lost ->
                    LOG.atError()
                            .addKeyValue("founder", lost.founder().node())
                            .log(
                                    "the chosen founder lost its data directory before it founded the cluster. Stop the initial peers, empty their data directories, and start them again");
            }
        }
    }
}
