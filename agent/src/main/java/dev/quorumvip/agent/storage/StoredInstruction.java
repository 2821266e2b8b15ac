package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.founding.Instruction;
import java.util.List;

/**
 * The instruction by which this node gets into a cluster. It is written before it is followed. Exactly one list has
 * entries.
 *
 * @param initialPeers the founders of a new cluster, as IP:PORT
 * @param join members of a cluster to join, as IP:PORT
 */
public record StoredInstruction(List<String> initialPeers, List<String> join) {
    public StoredInstruction {
        initialPeers = List.copyOf(initialPeers);
        join = List.copyOf(join);
        if (initialPeers.isEmpty() == join.isEmpty()) {
            throw new IllegalArgumentException("exactly one of initialPeers and join must be set");
        }
        initialPeers.forEach(ClusterAddress::parse);
        join.forEach(ClusterAddress::parse);
    }

    /** Converts an instruction to its form on disk. */
    public static StoredInstruction of(Instruction instruction) {
        List<String> addresses =
                instruction.addresses().stream().map(ClusterAddress::toString).toList();
        return switch (instruction) {
            case Instruction.Found found -> new StoredInstruction(addresses, List.of());
            case Instruction.Join join -> new StoredInstruction(List.of(), addresses);
        };
    }

    public Instruction toInstruction() {
        return join.isEmpty()
                ? new Instruction.Found(
                        initialPeers.stream().map(ClusterAddress::parse).toList())
                : new Instruction.Join(join.stream().map(ClusterAddress::parse).toList());
    }
}
