package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps by which a starting agent prepares its data directory. After a crash at any of them, the next start continues. */
public final class NodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

    /** A data directory. Each change is on disk when its method returns. */
    public interface Directory {
        StoredNode stored();

        /** Saves the node's VIP definitions for users, and names them. */
        void saveFormerVips();

        /** Gives the node up, and creates a new one. The record of recoveries stays. */
        void replaceNode();

        /** Records that the node runs on this machine. */
        void settle();

        void write(RecoveryRecord record);

        void write(Membership membership);
    }

    private NodeStart() {}

    /** @param over the reason to start a new node, such as {@link StoredNode#whyOver} */
    public static void prepare(Directory directory, ClusterAddress address, Optional<String> over) {
        if (over.isPresent()) {
            StoredNode former = directory.stored();
            LOG.atWarn()
                    .addKeyValue("former", former.id().value())
                    .addKeyValue("address", address)
                    .log("{}: continuing as a new node", over.get());
            directory.saveFormerVips();
            if (!former.handsOver()) {
                // Only the node right after the recovery may found its cluster.
                former.recovery().ifPresent(known -> directory.write(known.withNext(Optional.empty())));
            }
            directory.replaceNode();
        }
        directory.settle();
        directory.stored().asFounder(address).ifPresent(directory::write);
    }
}
