package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.files.StaticPodState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports in the status if the container {@code membership} of this agent's static Pod cannot work, or has stopped. */
public final class StaticPodWatch implements AutoCloseable {
    private static final String KEY = "static-pod";
    private static final Duration POLL = Duration.ofSeconds(5);

    /** 30 s. An API server restarts in less. */
    private static final int LOOKS_AT_PROBLEM = 6;

    /** Two minutes. Each of the container's requests may take 5 s. */
    private static final int LOOKS_AT_SILENCE = 24;

    private final Path file;
    private final FindingBoard findings;
    private final Thread thread = Threads.periodic(KEY, POLL, this::look);
    private @Nullable FileTime touched;
    private int silent;
    private int failing;

    public StaticPodWatch(Path dataDir, FindingBoard findings) {
        this.file = new StaticPodState(dataDir).problem();
        this.findings = findings;
    }

    void start() {
        thread.start();
    }

    /** Reads the container's report once. */
    public void look() {
        String problem;
        try {
            FileTime now = Files.getLastModifiedTime(file);
            problem = Files.readString(file).strip();
            silent = now.equals(touched) ? silent + 1 : 0;
            touched = now;
        } catch (IOException e) {
            // There is no such container.
            findings.clear(KEY);
            return;
        }
        failing = problem.isEmpty() ? 0 : failing + 1;
        if (failing >= LOOKS_AT_PROBLEM) {
            findings.raise(KEY, new MachineDiagnostic.MembershipFails(Optional.of(problem)));
        } else if (silent >= LOOKS_AT_SILENCE) {
            findings.raise(KEY, new MachineDiagnostic.MembershipFails(Optional.empty()));
        } else {
            findings.clear(KEY);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
