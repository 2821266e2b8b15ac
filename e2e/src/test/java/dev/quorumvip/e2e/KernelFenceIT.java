package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.CpuGroup;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The fence in the kernel: armed, seen by everybody, there again when somebody took it away, kept after the agent has ended; and
 * what befalls machines that must not matter to it.
 */
@Tag("smoke")
class KernelFenceIT extends ClusterFixture {
    private static final String TABLE = "quorumvip_8800";

    /** By proc(5), field 41 of a thread's {@code stat}; the first two are its number and name. */
    private static final int POLICY_AFTER_NAME = 41 - 3;

    private static final String SCHED_RR = "2";

    /** Far longer than an answer takes. */
    private static final int PATIENCE_MILLIS = 300;

    @Override
    void startAgents() {
        nodes().forEach(node -> cluster.start(node, options(node)));
    }

    /** Addresses live for whole seconds: with this lease for a second more, in which the fence is all that there is. */
    private StartOptions options(Node node) {
        return cluster.optionsAlone(node)
                .foundedBy(nodes())
                .with("--lease-duration", "2100ms", "--rt-priority", node.equals(node(1)) ? "1" : "0");
    }

    @Test
    void isArmedOnEveryNodeAndSaysSo() {
        for (Node node : nodes()) {
            assertThat(layer(node, "nftables").path("armed").asBoolean())
                    .as(layer(node, "nftables").toString())
                    .isTrue();
            assertThat(rest(node).metric("quorumvip_fence_layer_armed", "layer=\"nftables\""))
                    .isEqualTo(1);
            assertThat(cluster.cli(node, "status", "--verbose").output()).contains("nftables armed");
            JsonNode timing = rest(node).status().path("timing");
            assertThat(timing.path("promiseMillis").asLong())
                    .as("the voters wait for the lease alone")
                    .isCloseTo(timing.path("leaseMillis").asLong(), within(10L));
        }
        assertThat(cluster.cli(node(1), "doctor", "--iface", Node.INTERFACE).output())
                .containsPattern("kernel fence +can be armed");
    }

    @Test
    void isReadableForOneWhoLooksAtTheFirewall() {
        assertThat(nft(holder(), "list", "ruleset").output())
                .contains(
                        "table ip " + TABLE,
                        "ip daddr @granted meta protocol @lease accept",
                        "arp saddr ip != @guarded accept",
                        VIP,
                        "drop");
    }

    /** {@code nft list ruleset > /etc/nftables.conf}, and a boot, where no interface is there yet and no agent comes. */
    @Test
    @Tag("thorough")
    void aSavedRulesetLoadsAndHarmsNobody() throws Exception {
        Path saved = cluster.directory().resolve("nftables.conf");
        Node holder = holder();
        Files.writeString(
                saved, "flush ruleset\n" + nft(holder, "list", "ruleset").output());
        assertThat(nft(holder, "-f", saved.toString())).matches(Programs.Outcome::succeeded, "loads where it was");
        NetworkNamespace rebooted = NetworkNamespace.create(network.hub().name() + "-boot");
        try {
            rebooted.ip("address", "add", VIP, "dev", "lo");
            assertThat(nft(rebooted, "-f", saved.toString())).matches(Programs.Outcome::succeeded, "loads at a boot");
            awaitTrue("the saved lease has run out", () -> !reaches(rebooted));
            String minutesLater = Files.readString(saved).replaceAll("expires \\w+", "expires 1ms");
            Files.writeString(saved, minutesLater);
            assertThat(nft(rebooted, "-f", saved.toString())).matches(Programs.Outcome::succeeded, "loads again");
            awaitTrue("the gates have opened", () -> reaches(rebooted));
        } finally {
            rebooted.delete();
        }
        assertThat(holder()).as("the agent has made its own tables again").isEqualTo(holder);
    }

    /** Which takes the hooks of chains away that were made for the interface. */
    @Test
    @Tag("thorough")
    void holdsWhenTheInterfaceIsRenamed() {
        Node holder = holder();
        Fault.PAUSE.inject(cluster, holder);
        holder.namespace().ip("link", "set", Node.INTERFACE, "name", "lan0");
        awaitFencedUntilTheAddressIsOff(holder);
        holder.namespace().ip("link", "set", "lan0", "name", Node.INTERFACE);
        Fault.PAUSE.mend(cluster, holder);
        awaitAllReady();
    }

    /** As programs of tc(8) may, eBPF or not, before any hook of nf_tables for the interface sees the packets. */
    @Test
    @Tag("thorough")
    void holdsWhenRequestsAreRedirectedBefore() {
        Node holder = holder();
        NetworkNamespace machine = holder.namespace();
        machine.ip(
                "link", "add", "inner0", "address", holder.mac().toString(), "type", "veth", "peer", "name", "inner1");
        machine.ip("link", "set", "inner0", "up");
        machine.ip("link", "set", "inner1", "up");
        tc(machine, "qdisc add dev inner0 clsact");
        tc(
                machine,
                "filter add dev inner0 egress protocol all u32 match u32 0 0 action mirred egress redirect dev "
                        + Node.INTERFACE);
        tc(machine, "qdisc add dev " + Node.INTERFACE + " clsact");
        tc(
                machine,
                "filter add dev " + Node.INTERFACE + " ingress protocol arp u32 match u32 1 0xffff at 4"
                        + " action mirred ingress redirect dev inner0");
        assertThat(awaitServed(Instant.now())).isEqualTo(holder);
        Fault.PAUSE.inject(cluster, holder);
        awaitFencedUntilTheAddressIsOff(holder);
        tc(machine, "qdisc del dev " + Node.INTERFACE + " clsact");
        machine.ip("link", "delete", "inner0");
        Fault.PAUSE.mend(cluster, holder);
        awaitAllReady();
    }

    @Test
    void theThreadsOfTheLeaseAloneRunInRealTime() throws IOException {
        try (var threads = Files.list(Path.of("/proc/" + cluster.agent(node(1)).pid() + "/task"))) {
            assertThat(threads.map(KernelFenceIT::stat)
                            .filter(stat -> policy(stat).equals(SCHED_RR))
                            .map(stat -> stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'))))
                    .hasSize(3)
                    .contains("agent", "stand-in")
                    .anyMatch(name -> name.startsWith("datagrams"));
        }
    }

    @Test
    void aCommandInTheAgentsControlGroupYieldsWithAllItsThreads() throws Exception {
        assumeTrue(CpuGroup.isPossible(), "skipped: cannot create a control group with a CPU weight");
        Node node = node(2);
        long agent = cluster.agent(node).pid();
        int normal = Threads.niceValues(agent).getOrDefault((int) agent, 0);
        List<String> watch = List.of(cluster.launcher(node).toString(), "status", "--watch", "1s");
        Path output = cluster.directory().resolve("watch.log");
        try (CpuGroup pod = CpuGroup.create(4_000)) {
            pod.add(agent);
            Process command = new ProcessBuilder(pod.exec(node.namespace(), watch))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                awaitTrue("the command prints", () -> output.toFile().length() > 0);
                assertThat(Threads.niceValues(command.pid()).values())
                        .as(Files.readString(output))
                        .hasSizeGreaterThan(5)
                        .containsOnly(19);
                assertThat(Threads.niceValues(agent).values()).allMatch(nice -> nice <= normal);
            } finally {
                command.destroyForcibly().waitFor();
            }
        }
    }

    /** Empty for a thread that has ended since it was listed, as some of the JVM's do at any time. */
    private static String stat(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException ended) {
            return "";
        }
    }

    private static String policy(String stat) {
        return stat.isEmpty() ? "" : stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[POLICY_AFTER_NAME];
    }

    /** As the reload of a firewall does. */
    @Test
    void isMadeAnewWhenTheRulesetIsFlushed() throws Exception {
        Node holder = holder();
        for (int round = 0; round < 10; round++) {
            nft(holder, "flush", "ruleset");
            awaitTrue(
                    "the fence is armed again",
                    () -> nft(holder, "list", "table", "ip", TABLE).output().contains(VIP));
            assertThat(awaitServed(Instant.now())).isEqualTo(holder);
        }
        Fault.PAUSE.inject(cluster, holder);
        awaitMovedFrom(holder);
        Fault.PAUSE.mend(cluster, holder);
        awaitAllReady();
    }

    @Test
    void holdsWhenTheRulesetIsFlushedWhileTheAgentIsPaused() {
        Node holder = holder();
        Fault.PAUSE.inject(cluster, holder);
        nft(holder, "flush", "ruleset");
        // The address stays for ever, so only nftables can silence it.
        holder.namespace().ip("address", "replace", VIP + "/32", "dev", Node.INTERFACE);
        awaitMovedFrom(holder);
        assertThat(reaches(holder.namespace())).isFalse();
        Fault.PAUSE.mend(cluster, holder);
        awaitAllReady();
    }

    @Test
    void staysAfterAKillAndAfterACleanStop() {
        Node holder = holder();
        Fault.KILL.inject(cluster, holder);
        assertThat(nft(holder, "list", "tables").output()).contains(TABLE);
        Node next = awaitMovedFrom(holder);
        try (Container container = Container.on(holder, network)) {
            next.namespace().ip("route", "add", Container.NETWORK, "via", holder.address());
            awaitTrue("the dead agent's gates let others pass", () -> reaches(container.namespace()));
            next.namespace().ip("route", "delete", Container.NETWORK);
        }
        Fault.KILL.mend(cluster, holder);
        awaitAllReady();
        Fault.TERMINATE.inject(cluster, holder);
        assertThat(cluster.agent(holder).awaitEnd(PATIENCE)).hasValue(0);
        assertThat(nft(holder, "list", "set", "ip", TABLE, "guarded").output()).doesNotContain(VIP);
        assertThat(nft(holder, "list", "set", "ip", TABLE, "fenced").output()).contains(VIP);
        Fault.TERMINATE.mend(cluster, holder);
        awaitAllReady();
    }

    /** The closed gates of the life before would keep everybody from what the next one binds. */
    @Test
    @Tag("thorough")
    void isTakenAwayByALifeThatDoesWithout() {
        Node holder = holder();
        Fault.KILL.inject(cluster, holder);
        awaitMovedFrom(holder);
        StartOptions options = options(holder);
        cluster.start(holder, options.with("--kernel-fence", "off"));
        awaitAllReady();
        assertThat(nft(holder, "list", "tables").output()).doesNotContain(TABLE);
        assertThat(layer(holder, "nftables").path("armed").asBoolean()).isFalse();
        cluster.agent(holder).kill();
        cluster.start(holder, options);
        awaitAllReady();
        assertThat(layer(holder, "nftables").path("armed").asBoolean()).isTrue();
    }

    private JsonNode layer(Node node, String name) {
        for (JsonNode layer : rest(node).status().path("fence")) {
            if (layer.path("layer").asText().equals(name)) {
                return layer;
            }
        }
        throw new AssertionError("no layer " + name + " in " + rest(node).status());
    }

    /** Meanwhile another node has it, so that every answer from here is one too many. */
    private void awaitFencedUntilTheAddressIsOff(Node stopped) {
        awaitMovedFrom(stopped);
        awaitTrue(
                "the kernel removes the address",
                () -> !stopped.namespace().ip("address", "show", "to", VIP).contains(VIP));
    }

    /** Whether whoever has the VIP answers there: that nobody listens on the port is an answer. */
    private static boolean reaches(NetworkNamespace from) {
        try {
            return from.call(() -> {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(VIP, 1), PATIENCE_MILLIS);
                    return true;
                } catch (ConnectException refused) {
                    return true;
                } catch (SocketTimeoutException e) {
                    return false;
                }
            });
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static void tc(NetworkNamespace machine, String arguments) {
        List<String> command = new ArrayList<>(List.of("tc"));
        command.addAll(List.of(arguments.split(" ")));
        assertThat(machine.attempt(command, PATIENCE)).matches(Programs.Outcome::succeeded, arguments);
    }
}
