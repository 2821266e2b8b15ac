package dev.quorumvip.bench.keepalived;

import static dev.quorumvip.e2e.net.TestSyscalls.C;

import com.sun.jna.LastErrorException;
import dev.quorumvip.e2e.fault.Service;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestSyscalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** One life of keepalived on a node: a parent that watches, and a child that speaks VRRP. */
final class KeepalivedProcess implements Service {
    private static final Duration END = Duration.ofSeconds(10);

    private final Process parent;

    private KeepalivedProcess(Process parent) {
        this.parent = parent;
    }

    /**
     * @param directory for its process id files and its log
     * @param tracksProcesses the kernel reports process events only to the initial network namespace, so keepalived then
     *     subscribes there and enters the node's namespace itself
     */
    static KeepalivedProcess start(Node node, Path config, Path directory, boolean tracksProcesses) {
        List<String> command = List.of(
                "keepalived",
                "--use-file=" + config,
                "--vrrp",
                "--dont-fork",
                "--log-console",
                "--no-syslog",
                "--pid=" + directory.resolve(node.name() + ".pid"),
                "--vrrp_pid=" + directory.resolve(node.name() + ".vrrp.pid"));
        try {
            Path log = directory.resolve(node.name() + ".log");
            if (tracksProcesses) {
                ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command))
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(log.toFile()));
                builder.command().add("--namespace=" + node.namespace().name());
                return new KeepalivedProcess(builder.start());
            }
            return new KeepalivedProcess(node.namespace().start(command, log));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start keepalived on " + node, e);
        }
    }

    /** Whether both processes are there. */
    boolean runs() {
        return parent.isAlive() && !children().isEmpty();
    }

    /**
     * All processes of it. The parent is stopped first: it would start a child that dies again, and a child whose parent
     * dies gives the VIP up in good order.
     */
    @Override
    public void kill() {
        List<Integer> children = children();
        signal(pid(), TestSyscalls.SIGSTOP);
        children.forEach(child -> signal(child, TestSyscalls.SIGKILL));
        signal(pid(), TestSyscalls.SIGKILL);
        awaitEnd(END);
    }

    @Override
    public void pause() {
        List<Integer> children = children();
        signal(pid(), TestSyscalls.SIGSTOP);
        children.forEach(child -> signal(child, TestSyscalls.SIGSTOP));
    }

    @Override
    public void resume() {
        children().forEach(child -> signal(child, TestSyscalls.SIGCONT));
        signal(pid(), TestSyscalls.SIGCONT);
    }

    @Override
    public void terminate() {
        signal(pid(), TestSyscalls.SIGTERM);
    }

    @Override
    public OptionalInt awaitEnd(Duration limit) {
        return Programs.awaitEnd(parent, limit);
    }

    private int pid() {
        return Math.toIntExact(parent.pid());
    }

    private List<Integer> children() {
        return parent.descendants().map(child -> Math.toIntExact(child.pid())).toList();
    }

    private static void signal(int pid, int signal) {
        try {
            C.kill(pid, signal);
        } catch (LastErrorException gone) {
            // It has ended by itself, and the run will see that.
        }
    }
}
