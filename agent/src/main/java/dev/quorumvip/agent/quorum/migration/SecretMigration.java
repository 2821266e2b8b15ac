package dev.quorumvip.agent.quorum.migration;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a secret to a cluster that has reached feature level 6 without one.
 *
 * <p>The member with the lowest id is the <i>maker</i>, which the others ask for the secret. An earlier maker may have left one
 * behind, so the maker first asks all members. It generates a secret only if each answers that it has none, which a member does
 * only to the node that it takes for the maker. After a start, the maker's state may be an old snapshot that lacks members. So it
 * generates nothing until the state has the session of this process.
 */
public final class SecretMigration {

    private static final Logger LOG = LoggerFactory.getLogger(SecretMigration.class);

    private static final Duration ROUND = Duration.ofSeconds(1);

    private final NodeId self;
    private final AgentLoop loop;
    private final SecretHost host;
    private final Supplier<ClusterState> newest;
    private final LongSupplier epoch;

    /**
     * @param newest the newest state that this member knows
     * @param epoch the epoch of this process's session
     */
    public SecretMigration(
            NodeId self, AgentLoop loop, SecretHost host, Supplier<ClusterState> newest, LongSupplier epoch) {
        this.self = self;
        this.loop = loop;
        this.host = host;
        this.newest = newest;
        this.epoch = epoch;
    }

    /** Runs until this member has a secret. */
    public void run() {
        if (host.hasSecret()) {
            return;
        }
        ClusterState state = newest.get();
        if (!state.level().covers(FeatureLevel.SIXTH)) {
            loop.after(ROUND, this::run);
            return;
        }
        List<Member> asked = state.members().values().stream()
                .filter(member -> !member.id().equals(self) && (isMaker(self, state) || isMaker(member.id(), state)))
                .toList();
        List<SecretHost.Reply> replies = new ArrayList<>();
        if (asked.isEmpty()) {
            conclude(state, replies);
        }
        for (Member member : asked) {
            host.ask(member.address(), reply -> {
                replies.add(reply);
                if (replies.size() == asked.size()) {
                    conclude(state, replies);
                }
            });
        }
    }

    private void conclude(ClusterState asked, List<SecretHost.Reply> replies) {
        boolean nobodyHasOne = isMaker(self, asked)
                && hasOwnSession(asked)
                && newest.get().members().keySet().equals(asked.members().keySet())
                && replies.stream().allMatch(reply -> reply.answer() == SecretAnswer.HAS_NONE);
        replies.stream()
                .flatMap(reply -> reply.secret().stream())
                .findFirst()
                .or(() -> nobodyHasOne ? Optional.of(host.generate()) : Optional.empty())
                .filter(_ -> !host.hasSecret())
                .ifPresentOrElse(
                        secret -> secret.introduce(() -> LOG.info("the cluster now has a secret: "
                                + "further machines need a token from 'quorumvip members add'")),
                        () -> loop.after(ROUND, this::run));
    }

    private boolean hasOwnSession(ClusterState state) {
        return state.member(self)
                .filter(own -> own.open() && own.lastEpoch() == epoch.getAsLong())
                .isPresent();
    }

    private static boolean isMaker(NodeId node, ClusterState state) {
        return state.founded() && state.members().firstKey().equals(node);
    }

    /** Answers a request for the secret; empty if the migration is over. Until then, other machines join without a secret. */
    public Optional<SecretAnswer> answer(NodeId node, ClusterAddress address) {
        if (!host.isOpen()) {
            return Optional.empty();
        }
        ClusterState state = newest.get();
        if (state.member(node)
                .filter(member -> member.address().equals(address))
                .isEmpty()) {
            return Optional.of(SecretAnswer.NOT_YET);
        }
        return Optional.of(
                host.hasSecret()
                        ? SecretAnswer.GRANTED
                        : isMaker(node, state) ? SecretAnswer.HAS_NONE : SecretAnswer.NOT_YET);
    }
}
