package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commands yield. {@code KernelFenceIT} shows that all their threads do. */
class CommandPriorityTest {
    private static final String IMAGE = "/opt/quorumvip/jre/bin/java -jar /opt/quorumvip/bin/quorumvip ";
    private static final String PACKAGE = "java -cp agent.jar dev.quorumvip.cli.QuorumVip ";
    private static final String ROOT = "0::/\n";
    private static final String SHIM = "0::/system.slice/containerd.service\n";

    private final Path root;

    CommandPriorityTest(@TempDir Path root) {
        this.root = root;
    }

    @ParameterizedTest
    @ValueSource(strings = {IMAGE + "start", IMAGE + "elect --config x", PACKAGE + "start"})
    void aCommandInAnAgentsContainerYields(String agent) throws IOException {
        container(agent);

        assertThat(mustYield("status")).isTrue();
        assertThat(mustYield()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0::/kubepods/agent\n", "4:cpu,cpuacct:/kubepods/agent\n3:cpuset:/\n0::/\n"})
    void alsoIfThePodSeesTheMachinesProcesses(String groups) throws IOException {
        write("sys/fs/cgroup/kubepods/agent/cpu.weight", "10");
        process(700, SHIM, "containerd-shim");
        process(800, groups, IMAGE + "start");
        self(groups, 700);

        assertThat(mustYield("status")).isTrue();
    }

    @Test
    void anAgentAndAnElectorNeverYield() throws IOException {
        container(IMAGE + "start");

        assertThat(mustYield("start")).isFalse();
        assertThat(mustYield("elect", "--config", "x")).isFalse();
    }

    @Test
    void aProgramThatTheAgentRunsDoesNotYield() throws IOException {
        container(IMAGE + "start");
        process(20, ROOT, "sh hook");
        self(ROOT, 20);

        assertThat(mustYield("status")).isFalse();
    }

    @Test
    void aCommandDoesNotYieldToAnAgentInAnotherGroup() throws IOException {
        container(IMAGE + "vip get start");
        process(800, SHIM, IMAGE + "start");

        assertThat(mustYield("status")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {ROOT, "0::/system.slice/quorumvip.service\n", "3:cpuset:/a\n2:cpuacct:/a\n1:cpu:/\n0::/\n"})
    void aCommandDoesNotYieldInAGroupWithoutAWeight(String groups) throws IOException {
        process(1, groups, PACKAGE + "start");
        self(groups, 0);

        assertThat(mustYield("status")).isFalse();
    }

    @Test
    void aCommandDoesNotYieldWithoutProc() {
        assertThat(mustYield("status")).isFalse();
    }

    private boolean mustYield(String... arguments) {
        return new CommandPriority(root).mustYield(arguments);
    }

    /** With namespaces for processes and control groups, and entered from outside. */
    private void container(String main) throws IOException {
        write("sys/fs/cgroup/cpu.weight", "10");
        process(1, ROOT, main);
        self(ROOT, 0);
    }

    private void self(String groups, int parent) throws IOException {
        write("proc/self/cgroup", groups);
        write("proc/self/status", "Name:\tjava\nPid:\t900\nPPid:\t" + parent + "\n");
    }

    private void process(int pid, String groups, String commandLine) throws IOException {
        write("proc/" + pid + "/cgroup", groups);
        write("proc/" + pid + "/cmdline", commandLine.replace(' ', '\0') + '\0');
    }

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
