package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeStart;
import dev.quorumvip.agent.quorum.lifecycle.StoredNode;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import java.util.Optional;

/** The disk of a machine on which no agent runs. */
record SimulatedDirectory(AdministeredCluster cluster, SimulatedMachine machine) implements NodeStart.Directory {
    @Override
    public StoredNode stored() {
        return new StoredNode(machine.node, machine.disk.membership, machine.disk.recovery, machine.disk.rollback);
    }

    @Override
    public void saveFormerVips() {
        boolean rejoins = machine.disk
                .recovery
                .flatMap(RecoveryRecord::next)
                .filter(next -> !next.founds())
                .isPresent();
        if (!rejoins || cluster.sabotage != AdministratorSabotage.REJOIN_NAMES_NOTHING) {
            cluster.definitionsOn(machine).ifPresent(cluster.checks::named);
        }
    }

    @Override
    public void replaceNode() {
        SimulatedDisk.Contents before = machine.disk;
        Optional<NodeId> former = before.membership.map(any -> machine.node).or(() -> before.former);
        machine.wipe(cluster.world.newNode());
        machine.disk.former = former;
        machine.disk.recovery = before.recovery;
        machine.disk.rollback = before.rollback;
        machine.disk.secrets = before.secrets;
    }

    @Override
    public void settle() {}

    @Override
    public void write(RecoveryRecord record) {
        machine.disk.recovery = Optional.of(record);
    }

    @Override
    public void write(Membership membership) {
        machine.disk.membership = Optional.of(membership);
    }
}
