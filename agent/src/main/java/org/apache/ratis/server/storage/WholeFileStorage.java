package org.apache.ratis.server.storage;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.jspecify.annotations.Nullable;

/**
 * Ratis' storage, but the agent writes the files of the vote and the configuration. Ratis 3.3.0 renames its temporary file
 * also after a failed write. So a full disk leaves an empty file, and the peer never starts again.
 */
public final class WholeFileStorage extends RaftStorageImpl {
    /** Replaces a file as a whole. */
    @FunctionalInterface
    public interface Writer {
        void replace(Path file, byte[] content) throws IOException;
    }

    private final Writer writer;
    private final Vote vote = new Vote();

    /** What this process last wrote to the configuration file, or found there. */
    private @Nullable LogEntryProto stored;

    private WholeFileStorage(RaftProperties settings, RaftGroupId group, Writer writer) {
        super(
                new File(
                        RaftServerConfigKeys.storageDir(settings).getFirst(),
                        group.getUuid().toString()),
                RaftServerConfigKeys.storageFreeSpaceMin(settings),
                StartupOption.RECOVER,
                RaftServerConfigKeys.Log.corruptionPolicy(settings));
        this.writer = writer;
    }

    /** Opens and locks the directory of a group. An empty or missing one is set up. */
    public static WholeFileStorage open(RaftProperties settings, RaftGroupId group, Writer writer) throws IOException {
        WholeFileStorage storage = new WholeFileStorage(settings, group, writer);
        storage.initialize();
        return storage;
    }

    @Override
    public void initialize() throws IOException {
        super.initialize();
        vote.written = super.getMetadataFile().getMetadata();
        Path file = getStorageDir().getMetaConfFile().toPath();
        if (Files.exists(file)) {
            synchronized (this) {
                stored = LogEntryProto.parseFrom(Files.readAllBytes(file));
            }
        }
    }

    /** Whether a new term or vote is on its way to the disk. */
    public boolean isWritingVote() {
        return vote.writing;
    }

    @Override
    public RaftStorageMetadataFile getMetadataFile() {
        return vote;
    }

    /**
     * Skips needless writes, for which a leader would wait: each new leader repeats the configuration, and a restarted peer
     * applies the earlier ones again.
     *
     * <p>Ratis calls this on two threads, for an entry and for a leader's snapshot. They must not share the temporary file.
     */
    @Override
    public synchronized void writeRaftConfiguration(LogEntryProto configuration) {
        if (stored != null && addsNothing(configuration, stored)) {
            return;
        }
        try {
            writer.replace(getStorageDir().getMetaConfFile().toPath(), configuration.toByteArray());
            stored = configuration;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Only applied entries have a term. The configuration that comes with a snapshot may be uncommitted. */
    private static boolean addsNothing(LogEntryProto next, LogEntryProto stored) {
        boolean earlier = next.getTerm() > 0 && stored.getTerm() > 0 && next.getIndex() < stored.getIndex();
        return earlier || next.getConfigurationEntry().equals(stored.getConfigurationEntry());
    }

    /** A candidate writes its own vote without Ratis' lock, while another candidate's request may already raise the term. */
    private final class Vote implements RaftStorageMetadataFile {
        private volatile RaftStorageMetadata written = RaftStorageMetadata.getDefault();
        private volatile boolean writing;

        /** Waits for a write in progress. */
        @Override
        public synchronized RaftStorageMetadata getMetadata() {
            return written;
        }

        @Override
        public synchronized void persist(RaftStorageMetadata next) throws IOException {
            if (!next.equals(written) && next.getTerm() >= written.getTerm()) {
                String properties = "term=" + next.getTerm() + "\nvotedFor=" + next.getVotedFor() + "\n";
                writing = true;
                try {
                    writer.replace(getStorageDir().getMetaFile().toPath(), properties.getBytes(StandardCharsets.UTF_8));
                } finally {
                    writing = false;
                }
                written = next;
            }
        }
    }
}
