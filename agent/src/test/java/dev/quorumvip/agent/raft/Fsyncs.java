package dev.quorumvip.agent.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Sees what this JVM writes to disk with fsync. A test cannot cut the power. */
final class Fsyncs {
    private static final String EVENT = "jdk.FileForce";

    private Fsyncs() {}

    /** The files and directories below {@code directory} that were synced while {@code action} ran, in that order. */
    static List<Path> during(Path directory, Callable<?> action) throws Exception {
        Path events = Files.createTempFile(directory, "fsyncs", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable(EVENT).withoutThreshold();
            recording.start();
            action.call();
            recording.dump(events);
        }
        // A profiler's events are in the file too.
        return RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals(EVENT))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(String.valueOf(event.getString("path"))))
                .filter(path -> path.startsWith(directory))
                .toList();
    }
}
