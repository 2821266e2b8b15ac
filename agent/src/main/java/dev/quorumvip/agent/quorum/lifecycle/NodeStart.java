package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares the data directory at startup. After a crash at any step, the next start resumes. */
public final class NodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

    /** A data directory. Each change is on disk when its method returns. */
    public interface Directory {
        StoredNode stored();

        /** Saves the node's VIP definitions to a file for the user, and logs their names. */
        void saveFormerVips();

        /** Abandons the node, and creates a new one. The recovery record is kept. */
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
                // Only the node created directly after the recovery may found the new cluster.
                former.recovery().ifPresent(known -> directory.write(known.withNext(Optional.empty())));
            }
            directory.replaceNode();
        }
        directory.settle();
        directory.stored().asFounder(address).ifPresent(directory::write);
    }
}
