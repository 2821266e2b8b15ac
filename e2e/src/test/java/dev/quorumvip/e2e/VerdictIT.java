package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs.Outcome;
import dev.quorumvip.e2e.net.Relay;
import dev.quorumvip.testing.Browser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** {@code status}, the page and {@code doctor} show the same findings, whichever machine has the trouble. */
class VerdictIT extends ClusterFixture {
    private static final int WEB_PORT = 8080;
    private static final int DB_PORT = 8081;
    private static final String TAKEN = "10.77.0.66";
    private static final String SYSCTL = "net.ipv4.conf.eth0.proxy_arp";

    private static final Map<String, String> HOOKS = Map.of(
            "n2", "hooks: {mail: {master: [/bin/false]}}",
            "n3", "hooks: {ghost: {master: [/bin/true]}}");

    private static final List<String> TROUBLES = List.of(
            "web stays on node n1 although a health check fails there: no other node can hold the virtual IP",
            "health check 'port-8081' of virtual IP db fails: connection refused",
            "a hook of mail has failed",
            "net.ipv6.conf.eth0.disable_ipv6 is 1: this node cannot bind the IPv6 addresses of virtual IP six",
            "a hook refers to a virtual IP that does not exist: ghost",
            "typo refers to a node that is not a member: n7 is listed in 'priorities'",
            SYSCTL + " is 1",
            "net.ipv4.conf.eth0.arp_ignore is 2: this node does not answer ARP requests while it holds virtual IP far",
            "lost is on no machine: nodes n1, n2, n3 do not match the nodeSelector",
            "taken has an address conflict: node ",
            "noticed that " + TAKEN + " is also in use by",
            "frozen is paused: there is no failover");

    private final List<ServerSocket> services = new ArrayList<>();

    @Override
    void startAgents() {
        for (Node node : nodes()) {
            Path file = cluster.directory().resolve(node.name() + ".yaml");
            try {
                Files.writeString(file, HOOKS.getOrDefault(node.name(), ""));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            cluster.start(node, cluster.optionsAlone(node).foundedBy(nodes()).with("--config", file.toString()));
        }
    }

    @Override
    void unform() throws IOException {
        for (ServerSocket service : services) {
            service.close();
        }
        services.clear();
    }

    @Test
    void tenTroublesAndALostQuorumAreShownAlikeEverywhere() throws Exception {
        Optional<Path> driver = Browser.driver();
        assumeTrue(
                driver.isPresent(),
                "no chromedriver: install Debian's chromium-driver to compare status, page and doctor");
        Node asked = node(1);
        put("ghost", 60, "");
        put("mail", 61, ", 'nodes': ['n1', 'n3']");
        put("frozen", 62, "");
        awaitTrue(
                "all is well",
                () -> rest(asked).status().at("/verdict/severity").asText().equals("OK"));
        awaitTrue(
                "status --check succeeds",
                () -> cluster.cli(asked, "status", "--check").succeeded());

        makeTroubles();
        awaitFindings(asked, TROUBLES);
        try (Relay relay = Relay.to(
                        asked.namespace(),
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), StartOptions.HTTP_PORT));
                Browser browser = new Browser(driver.get())) {
            browser.open("http://127.0.0.1:" + relay.port() + "/");
            assertShownEverywhere(asked, browser, TROUBLES);
            browser.await(
                    "[...document.querySelectorAll('#vips li')].some(row => row.firstChild.textContent === 'web' && row.dataset.severity === 'CRITICAL')");
            assertThat(cluster.cli(asked, "events", "--vip", "web").output())
                    .containsPattern(
                            "vip-stays +web +n1 +NO_SUCCESSOR +the virtual IP stays on its node although a health check fails there");

            Outcome move = cluster.cli(asked, "vip", "move", "db", "--to", "n3");
            assertThat(move.exitCode()).isEqualTo(1);
            assertThat(move.output()).contains("node n3 cannot hold virtual IP db now: the node fails a health check");

            node(3).namespace().sysctl(SYSCTL + "=0");
            awaitTrue("a finding ends with its cause", () -> !findings(asked).contains(SYSCTL));

            allBut(asked).forEach(node -> cluster.agent(node).kill());
            List<String> noQuorum = List.of(
                    "n1 has no quorum: it reaches 1 of 3 voters and needs 2; n2, n3 do not answer",
                    "quorumvip recover");
            awaitFindings(asked, noQuorum);
            assertShownEverywhere(asked, browser, noQuorum);
            assertThat(browser.run("return document.body.innerText").asText()).doesNotContain("leads", "0 of 3");
            awaitTrue("no leader is named", () -> leaderSeenBy(asked).isEmpty());
        }
    }

    private void makeTroubles() throws Exception {
        ServerSocket web = listen(node(1), WEB_PORT);
        put("web", 63, check(WEB_PORT) + ", 'ifNoneHealthy': 'stay'");
        listen(node(1), DB_PORT);
        listen(node(2), DB_PORT);
        put("db", 64, check(DB_PORT));
        put("mail", 61, ", 'nodes': ['n2']");
        awaitAccepted(node(1), "DELETE", "/v1/vips/ghost", "");
        put("typo", 65, ", 'priorities': {'n7': 200}");
        node(3).namespace().sysctl(SYSCTL + "=1");
        node(2).namespace().sysctl("net.ipv4.conf.eth0.arp_ignore=2");
        put("far", "{'address': '10.99.0.5/24', 'nodes': ['n2']}");
        node(3).namespace().sysctl("net.ipv6.conf.eth0.disable_ipv6=1");
        put("six", "{'address': 'fd00:77::68/64'}");
        put("lost", 67, ", 'nodeSelector': {'rack': 'none'}");
        network.client().ip("address", "add", TAKEN + "/24", "dev", Node.INTERFACE);
        put("taken", 66, "");
        put("frozen", 62, ", 'paused': true");
        awaitTrue("web is on n1", () -> hasAddress(node(1), "10.77.0.63"));
        web.close();
    }

    /** Findings reach the nodes one after the other, so each is asked until it agrees. */
    private void assertShownEverywhere(Node node, Browser browser, List<String> texts) throws Exception {
        awaitOutput(node, texts, 0, "status");
        awaitOutput(node, texts, 2, "status", "--check");
        awaitOutput(
                node, texts, 1, "doctor", "--data-dir", cluster.dataDir(node).toString());
        for (String text : texts) {
            browser.await("document.getElementById('findings').innerText.includes(\"" + text + "\")");
        }
        browser.await("document.body.dataset.level === 'trouble'");
    }

    private void awaitOutput(Node node, List<String> texts, int exitCode, String... command) {
        awaitTrue(List.of(command) + " exits with " + exitCode + " and prints " + texts, () -> {
            Outcome outcome = cluster.cli(node, command);
            System.out.println(outcome.output());
            return outcome.exitCode() == exitCode && texts.stream().allMatch(outcome.output()::contains);
        });
    }

    private void awaitFindings(Node node, List<String> texts) {
        if (!Cluster.await(PATIENCE, () -> texts.stream().allMatch(findings(node)::contains))) {
            assertThat(findings(node)).contains(texts);
        }
    }

    private String findings(Node node) {
        return rest(node).status().path("findings").toString();
    }

    private static String check(int port) {
        return ", 'healthChecks': [{'name': 'port-" + port + "', 'tcp': {'port': " + port + "}, 'interval': '1s'}]";
    }

    private void put(String name, int host, String more) {
        put(name, "{'address': '10.77.0." + host + "/24'" + more + "}");
    }

    private void put(String name, String definition) {
        awaitAccepted(node(1), "PUT", "/v1/vips/" + name, definition.replace('\'', '"'));
    }

    private ServerSocket listen(Node node, int port) throws Exception {
        ServerSocket service = node.namespace().call(() -> new ServerSocket(port));
        services.add(service);
        Thread.ofVirtual().start(() -> {
            try {
                while (!service.isClosed()) {
                    service.accept().close();
                }
            } catch (IOException e) {
                // The test has closed it.
            }
        });
        return service;
    }
}
