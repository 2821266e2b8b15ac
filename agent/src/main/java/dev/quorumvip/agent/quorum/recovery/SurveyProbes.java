package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.util.concurrent.CompletableFuture;

/** What a {@link MemberSurvey} learns without readable datagrams. No method blocks. */
public interface SurveyProbes {
    /** Whether the agent at that address has recently sent datagrams with another cluster secret. */
    boolean hasOtherSecret(ClusterAddress member);

    /** Whether that cluster port accepts a TCP connection. The kernel also accepts for an agent that hangs. */
    CompletableFuture<Boolean> accepts(ClusterAddress member);

    /** Whether an interface of this machine still has this node's cluster address. */
    CompletableFuture<Boolean> hasOwnAddress();
}
