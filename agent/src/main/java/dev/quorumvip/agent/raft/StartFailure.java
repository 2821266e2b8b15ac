package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.protocol.exceptions.ChecksumException;

/** Explains to users why Ratis did not start. */
final class StartFailure {
    /** The advice for the middle of a sentence. */
    private static final String WIPE = RaftDirectory.WIPE.toLowerCase(Locale.ROOT);

    private StartFailure() {}

    static ConsensusFailure of(Exception thrown, Path storage) {
        Set<Throwable> causes = Stream.iterate((Throwable) thrown, Objects::nonNull, Throwable::getCause)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (Throwable cause : causes) {
            String said = String.valueOf(cause.getMessage());
            String words = said.toLowerCase(Locale.ROOT);
            if (words.contains("already locked")) {
                return new ConsensusFailure(
                        "the Raft directory " + storage + " is in use by another process. Is an agent running already?",
                        thrown);
            }
            if (words.contains("no space left") || words.contains("disk quota")) {
                return new ConsensusFailure(
                        "no space left for the Raft log in " + storage
                                + ". Free some disk space, then start the agent again",
                        thrown);
            }
            if (cause instanceof AccessDeniedException
                    || words.contains("read-only file system")
                    || words.contains("permission denied")) {
                return new ConsensusFailure(
                        "the Raft directory " + storage + " cannot be written: "
                                + (cause instanceof AccessDeniedException ? Causes.text(cause) : said),
                        thrown);
            }
            if (cause instanceof ChecksumException || cause instanceof CorruptedFileException) {
                return damaged(storage, said, thrown);
            }
        }

        return new ConsensusFailure(
                "cannot start with the Raft log in " + storage + ": " + Causes.text(thrown)
                        + ". If the log is damaged and the other voters are healthy, " + WIPE,
                thrown);
    }

    private static ConsensusFailure damaged(Path storage, String said, Exception thrown) {
        return new ConsensusFailure(
                "the Raft log in " + storage + " cannot be read: " + said.replaceFirst("\\.$", "")
                        + ". If the other voters are healthy, " + WIPE
                        + ". If there are none, run 'quorumvip reset', which saves the VIP definitions that it can read",
                thrown);
    }
}
