package dev.quorumvip.agent.model.cluster;

import java.net.InetAddress;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The addresses that the kernel fence keeps this machine from serving without a grant. A starting agent fences them again before
 * it has heard from its cluster, because a boot also starts the programs that would serve them.
 *
 * @param fenced the addresses that are not translated here
 * @param blocked those of them that are not served even if another program adds them to an interface
 */
public record FenceRecord(Set<InetAddress> fenced, Set<InetAddress> blocked) {
    public static final FenceRecord NONE = new FenceRecord(Set.of(), Set.of());

    public FenceRecord {
        fenced = Set.copyOf(fenced);
        blocked = Set.copyOf(blocked);
    }

    /** For a machine that now has this address as its own. */
    public FenceRecord unblocking(InetAddress own) {
        return new FenceRecord(
                fenced, blocked.stream().filter(ip -> !ip.equals(own)).collect(Collectors.toSet()));
    }
}
