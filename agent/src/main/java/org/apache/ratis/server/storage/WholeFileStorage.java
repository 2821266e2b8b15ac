package org.apache.ratis.server.storage;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServerConfigKeys;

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
    }

    @Override
    public RaftStorageMetadataFile getMetadataFile() {
        return vote;
    }

    /** Ratis calls it on two threads, for an entry and for a leader's snapshot. They must not share the temporary file. */
    @Override
    public synchronized void writeRaftConfiguration(LogEntryProto configuration) {
        try {
            writer.replace(getStorageDir().getMetaConfFile().toPath(), configuration.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ratis changes it only under its own lock. */
    private final class Vote implements RaftStorageMetadataFile {
        private volatile RaftStorageMetadata written = RaftStorageMetadata.getDefault();

        @Override
        public RaftStorageMetadata getMetadata() {
            return written;
        }

        @Override
        public void persist(RaftStorageMetadata next) throws IOException {
            if (!next.equals(written)) {
                String properties = "term=" + next.getTerm() + "\nvotedFor=" + next.getVotedFor() + "\n";
                writer.replace(getStorageDir().getMetaFile().toPath(), properties.getBytes(StandardCharsets.UTF_8));
                written = next;
            }
        }
    }
}
