package dev.quorumvip.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.packaging.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The README's installation in a cluster of three nodes, and a failover. Subclasses only create and reach the cluster. */
@Tag("thorough")
abstract class InstallationScenario {
    static final Path CHECKOUT = Launcher.path().resolveSibling("..").normalize();

    /** Creating a cluster may download a gigabyte. */
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(15);

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final Pattern OWN_ADDRESS = Pattern.compile("inet ([0-9]+\\.[0-9]+\\.[0-9]+)\\.[0-9]+/([0-9]+) ");

    /** Sends the signal {@code $0} to the node's agent. Nodes need not have pkill. */
    private static final String SIGNAL_AGENT = """
            for process in /proc/[0-9]*; do
                if [[ $(tr '\\0' ' ' < "$process/cmdline") == '/opt/quorumvip/jre/bin/java '*agent.jvm* ]]; then
                    kill "-$0" "${process##*/}"
                fi
            done 2> /dev/null
            """;

    /** Creates a cluster whose three nodes have the image. */
    abstract void create(Path image, Path directory) throws IOException;

    /** Removes what {@link #create} has made, even if that failed halfway. */
    abstract void delete();

    /** What precedes the arguments of kubectl. */
    abstract List<String> kubectlCommand();

    /** What precedes a command that runs on a node. */
    abstract List<String> execCommand(String node);

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void aVirtualIpIsServedFailsOverAndIsDeleted(@TempDir Path directory) throws IOException {
        Path image = Shipped.image();
        try {
            create(image, directory);
            List<String> nodes = List.of(kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}")
                    .split(" "));
            assertThat(nodes).hasSize(3);
            String vip = install(nodes.getFirst(), directory);
            awaitTrue(
                    "the cluster survives a failure",
                    () -> condition("FaultTolerant").equals("True"));
            String former = awaitHolder(nodes, vip);

            onNode(former, "bash", "-c", SIGNAL_AGENT, "STOP");

            List<String> others =
                    nodes.stream().filter(node -> !node.equals(former)).toList();
            String successor = awaitHolder(others, vip);
            awaitTrue("the kernel of " + former + " removes the address", () -> !has(former, vip));
            others.stream().filter(node -> !node.equals(successor)).forEach(client -> awaitKubeletAt(vip, client));
            onNode(former, "bash", "-c", SIGNAL_AGENT, "CONT");

            kubectl("delete", "virtualip", "web", "--timeout=4m");
            assertThat(nodes).noneMatch(node -> has(node, vip));
        } finally {
            delete();
        }
    }

    /** Returns the VIP's address. Both kinds of cluster number their nodes from the low end of the subnet. */
    private String install(String node, Path directory) throws IOException {
        String addresses = onNode(node, "ip", "-4", "-oneline", "address", "show", "dev", "eth0");
        Matcher own = OWN_ADDRESS.matcher(addresses);
        assertThat(own.find()).as(addresses).isTrue();
        String vip = own.group(1) + ".250";
        Path resource = Files.writeString(directory.resolve("virtualip.yaml"), """
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIP
                metadata: {name: web}
                spec: {addresses: [%s/%s]}
                """.formatted(vip, own.group(2)));

        kubectl("apply", "-f", CHECKOUT.resolve("deploy/install.yaml").toString());
        kubectl("wait", "--for=condition=Established", "crd/virtualips.quorumvip.io", "--timeout=4m");
        kubectl("apply", "-f", resource.toString());
        return vip;
    }

    /** Waits until the resource is ready on one of these nodes, and that node has the address. */
    private String awaitHolder(List<String> candidates, String vip) {
        return await("one of " + candidates + " holds the VIP")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> status("holder.node"),
                        holder -> candidates.contains(holder)
                                && condition("Ready").equals("True")
                                && has(holder, vip));
    }

    /** The kubelet listens on all addresses of its node. */
    private void awaitKubeletAt(String vip, String client) {
        List<String> connect =
                join(execCommand(client), "timeout", "2", "bash", "-c", ": < /dev/tcp/" + vip + "/10250");
        awaitTrue(
                client + " reaches the VIP",
                () -> Programs.attempt(connect, PATIENCE).succeeded());
    }

    private boolean has(String node, String vip) {
        return onNode(node, "ip", "-oneline", "address", "show", "to", vip).contains(" " + vip + "/");
    }

    private String condition(String type) {
        return status("conditions[?(@.type==\"" + type + "\")].status");
    }

    private String status(String field) {
        return kubectl("get", "virtualip", "web", "-o", "jsonpath={.status." + field + "}");
    }

    private static void awaitTrue(String what, Callable<Boolean> condition) {
        await(what).atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(condition);
    }

    private String kubectl(String... arguments) {
        return run(kubectlCommand(), arguments);
    }

    private String onNode(String node, String... command) {
        return run(execCommand(node), command);
    }

    /** Runs a command that must succeed, and returns its output. */
    static String run(List<String> command, String... arguments) {
        Programs.Outcome outcome = Programs.attempt(join(command, arguments), COMMAND_LIMIT);
        assertThat(outcome.exitCode())
                .as("%s: %s", outcome.command(), outcome.output())
                .isZero();
        return outcome.output().strip();
    }

    private static List<String> join(List<String> command, String... arguments) {
        return Stream.concat(command.stream(), Stream.of(arguments)).toList();
    }
}
