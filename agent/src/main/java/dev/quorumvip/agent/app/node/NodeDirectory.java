package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeStart;
import dev.quorumvip.agent.quorum.lifecycle.StoredNode;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.FoundingPromise;
import dev.quorumvip.agent.storage.MachineMarks;
import dev.quorumvip.agent.storage.StoredInstruction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the data directory and decides whether its node continues or a new one starts in it. */
final class NodeDirectory implements NodeStart.Directory {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);

    private final AgentConfig config;
    private final MachineMarks here;
    private final Supplier<DataDirectory> opener;
    private DataDirectory data;

    private NodeDirectory(AgentConfig config, MachineMarks here, Supplier<DataDirectory> opener) {
        this.config = config;
        this.here = here;
        this.opener = opener;
        this.data = opener.get();
    }

    /**
     * Opens the directory. If this is the machine and the address at which its node ran before, the node continues.
     * Otherwise the directory may be a copy while the original still runs. Peers know a node by its address, so it
     * cannot return at another one. A node that is in no cluster yet, or that waits for instructions, then starts as a
     * new node. So does one that was removed from its cluster or whose cluster was replaced, if it waits for
     * instructions; and any node after {@code quorumvip recover} or a rollback.
     *
     * @param here the marks that identify this machine
     * @param otherOwner finds another machine on the network that has this node's address
     * @throws AgentStartException if this agent may not be the node of the directory, or the configuration contradicts
     *     what the node has begun already
     */
    static DataDirectory open(
            AgentConfig config,
            MachineMarks here,
            Supplier<Optional<MacAddress>> otherOwner,
            RandomGenerator random,
            InstantSource clock)
            throws AgentStartException {
        NodeDirectory directory =
                new NodeDirectory(config, here, () -> DataDirectory.open(config.dataDir(), random, clock));
        try {
            Optional<String> over =
                    directory.stored().whyOver(config.awaitFounding()).or(directory::whyForeign);
            if (over.isEmpty()) {
                directory.refuseOther(otherOwner);
            }
            NodeStart.prepare(directory, config.bindCluster(), over);
            checkWayIn(config, directory.data);
            return directory.data;
        } catch (RuntimeException | AgentStartException e) {
            directory.data.close();
            throw e;
        }
    }

    @Override
    public StoredNode stored() {
        return new StoredNode(
                data.identity().id(),
                data.membership().value(),
                data.recovery().value(),
                data.rollback().value());
    }

    @Override
    public void saveFormerVips() {
        NewestDefinitions.saveAsFormer(data.path())
                .ifPresent(
                        saved -> LOG.atWarn()
                                .addKeyValue("vips", String.join(",", saved.vips()))
                                .addKeyValue("file", saved.file())
                                .log(
                                        "saved the former node's VIP definitions: if the cluster lacks any, restore them with 'quorumvip apply -f'"));
    }

    @Override
    public void replaceNode() {
        data.giveUp();
        data.close();
        data = opener.get();
    }

    @Override
    public void settle() {
        data.settleAt(config.bindCluster());
        data.runsOn(here, config.bindCluster());
    }

    @Override
    public void write(RecoveryRecord record) {
        data.recovery().write(record);
    }

    @Override
    public void write(Membership membership) {
        data.membership().write(membership);
    }

    /** The instruction that the node was given before a restart. */
    static Optional<Instruction> told(DataDirectory data) {
        return data.instruction().value().map(StoredInstruction::toInstruction);
    }

    /** The reason to start a new node because this is another machine or address; empty if the former one is still needed. */
    private Optional<String> whyForeign() {
        boolean moved = hasMoved();
        if (config.awaitFounding() && moved) {
            return Optional.of("this node's cluster address has changed, and a node ID is tied to one address");
        }
        boolean committed = data.membership().value().isPresent()
                || data.instruction().value().isPresent()
                || hasPromised(data);
        return !committed && (moved || !data.knows(here))
                ? Optional.of("the data directory was created on another machine, or for another address")
                : Optional.empty();
    }

    private void refuseOther(Supplier<Optional<MacAddress>> otherOwner) throws AgentStartException {
        if (stored().needsReset()) {
            throw AgentStartException.notThisNode(
                    "node " + data.identity().id() + " was removed from its cluster", data.path());
        }
        if (hasMoved()) {
            throw AgentStartException.notThisNode(
                    "the data directory belongs to node " + data.identity().id() + " at "
                            + data.lastAddress().or(data::birthplace).orElseThrow()
                            + ", but this agent is configured for "
                            + config.bindCluster()
                            + ": the directory was copied, or this machine's address has changed. For a new address, "
                            + "run 'quorumvip members readdress'. For a copy, reset it as follows",
                    data.path());
        }
        if (data.knows(here)) {
            return;
        }
        Optional<MacAddress> other = otherOwner.get();
        if (other.isPresent()) {
            throw AgentStartException.notThisNode(
                    "another machine, " + other.get() + ", has this node's address "
                            + config.bindCluster().ip().getHostAddress()
                            + ". If this machine is the original, switch off the other machine and start the agent "
                            + "again. If this machine is a clone, assign it a different address and reset it as "
                            + "follows",
                    data.path());
        }
        LOG.atWarn()
                .addKeyValue("node", data.identity().id())
                .log(
                        "the data directory was moved, or this machine's identity has changed. The agent continues, because no other machine uses this node's address");
    }

    /**
     * Whether the node had another address before. Earlier releases recorded only the address at which it was first
     * started, and it may have joined its cluster at another. For a voter, the recorded voters' addresses decide; for
     * others, the cluster will find out.
     */
    private boolean hasMoved() {
        ClusterAddress address = config.bindCluster();
        if (data.lastAddress().isPresent()) {
            return !data.lastAddress().get().equals(address);
        }
        Optional<List<String>> voters = data.membership().value().map(Membership::contacts);
        boolean voted = voters.filter(all -> all.contains(address.toString())).isPresent();
        boolean sure = config.awaitFounding()
                || voters.isEmpty()
                || data.birthplace()
                        .filter(birthplace -> voters.get().contains(birthplace.toString()))
                        .isPresent();
        return data.hasMovedTo(address) && !voted && sure;
    }

    private static boolean hasPromised(DataDirectory data) {
        return !data.foundingPromise().value().orElse(FoundingPromise.NONE).equals(FoundingPromise.NONE);
    }

    /** Refuses a configuration that contradicts a founding that has begun, which could lead to a second cluster. */
    private static void checkWayIn(AgentConfig config, DataDirectory data) throws AgentStartException {
        if (data.membership().value().isPresent()) {
            return;
        }
        Optional<Instruction> told = told(data);
        if (config.awaitFounding() && told.isEmpty() && hasPromised(data)) {
            throw new AgentStartException(
                    "this node has begun to create a cluster with --initial-peers: start the agent with the same --initial-peers, or empty its data"
                            + " directory");
        }
        if (!config.awaitFounding()
                && told.filter(before -> !agrees(config, before)).isPresent()) {
            throw new AgentStartException(
                    "this node has a pending request to create or join a cluster (POST /v1/cluster) that does not "
                            + "match --initial-peers or --join. To keep the request, start the agent with "
                            + "--await-founding instead. To discard the request, empty its data directory");
        }
    }

    private static boolean agrees(AgentConfig config, Instruction told) {
        Optional<Instruction> configured = config.initialPeers().isEmpty()
                ? config.join().isEmpty() ? Optional.empty() : Optional.of(new Instruction.Join(config.join()))
                : Optional.of(new Instruction.Found(config.initialPeers()));
        return configured.flatMap(way -> way.after(told)).isPresent();
    }
}
