package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static dev.quorumvip.e2e.probe.PublishedService.NAMED_PORT;
import static dev.quorumvip.e2e.probe.PublishedService.PORT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.PublishedService;
import dev.quorumvip.e2e.probe.RequestClient;
import dev.quorumvip.e2e.probe.RequestClient.Flow;
import dev.quorumvip.e2e.probe.RequestClient.Kind;
import dev.quorumvip.e2e.probe.ServedRequests.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A machine without the grant serves nothing at a VIP, whatever translates it. The judge is which server gets requests. */
@SuppressWarnings("NullAway.Init") // the service is set when the cluster is formed
class PublishedPortIT extends ClusterFixture {
    private static final String VIP6 = TestNetwork.SUBNET6 + "50";
    private static final List<String> VIPS = List.of(VIP, VIP6);
    private static final String DEFINITION = "{\"addresses\":[\"" + CIDR + "\",\"" + VIP6 + "/64\"]%s}";

    private static final int IPTABLES_PORT = 5434;
    private static final int REDIRECT_PORT = 5435;
    private static final int STATELESS_PORT = 5436;

    /** Delivered to a local socket by a mark and a routing rule, as with TPROXY. */
    private static final int INTERCEPTED_PORT = 5437;

    private static final Duration INTERVAL = Duration.ofMillis(40);
    private static final Duration WATCHED = Duration.ofSeconds(1);

    private final List<RequestClient> clients = new ArrayList<>();
    private PublishedService service;
    private List<String> trackedWithoutNat;

    @Override
    void serve() throws Exception {
        assertThat(define(DEFINITION.formatted("")).status()).isEqualTo(202);
        awaitServed(Instant.now());
        awaitKnown();
        trackedWithoutNat = nodes().stream()
                .map(node -> run(node.namespace(), "sysctl -n net.netfilter.nf_conntrack_count")
                        .strip())
                .toList();
        service = PublishedService.publish(network, VIPS);
        for (Node node : nodes()) {
            service.serve(node, node.namespace());
            VIPS.forEach(vip -> addOtherRules(node.namespace(), vip));
        }
    }

    private static void addOtherRules(NetworkNamespace machine, String vip) {
        addOtherNetfilterRules(machine, vip);
        String family = vip.equals(VIP6) ? "-6" : "-4";
        machine.ip(family, "rule", "add", "fwmark", "1", "lookup", "100");
        machine.ip(family, "route", "add", "local", "default", "dev", "lo", "table", "100");
    }

    private static void addOtherNetfilterRules(NetworkNamespace machine, String vip) {
        boolean six = vip.equals(VIP6);
        String inside = PublishedService.containerAddress(vip);
        String iptables = (six ? "ip6tables" : "iptables") + " -t nat -A PREROUTING -d " + vip + " -p tcp --dport ";
        run(machine, iptables + IPTABLES_PORT + " -j DNAT --to " + (six ? "[" + inside + "]" : inside) + ":" + PORT);
        run(machine, iptables + REDIRECT_PORT + " -j REDIRECT --to-ports " + PORT);
        String rules = """
                table FAMILY other {
                    chain early {
                        type filter hook prerouting priority -300
                        FAMILY daddr %1$s udp dport %4$d notrack FAMILY daddr set %2$s udp dport set %3$d
                        FAMILY daddr %1$s udp dport %5$d notrack udp dport set %3$d meta mark set 1
                    }
                }
                """.formatted(vip, inside, PORT, STATELESS_PORT, INTERCEPTED_PORT);
        assertThat(nft(machine, rules.replace("FAMILY", six ? "ip6" : "ip"))).matches(Programs.Outcome::succeeded);
    }

    @Override
    void unform() {
        if (service != null) {
            service.close();
        }
    }

    @AfterEach
    void stopClients() {
        clients.forEach(RequestClient::close);
        clients.clear();
        service.served().forgetBefore(Instant.now());
    }

    @Test
    void aMachineWithoutNatTracksNoConnections() {
        assertThat(trackedWithoutNat).containsOnly("0");
    }

    @Test
    void theFormerHolderServesNothingAfterAMove() throws Exception {
        Node former = holder();
        Node next = allBut(former).getFirst();
        List<Flow> local = askFromInside(former);
        Instant since = askOnEveryPath(former, local);
        move("default", next);
        assertServesNothingAfterItsSuccessor(former, since);
        awaitServedBy(
                next,
                local.stream()
                        .filter(flow -> !isOfTheMachineAndBoundToTheVip(flow))
                        .toList());
    }

    /** The kernel chose the VIP as the source of that connection, which ends with the address. */
    private static boolean isOfTheMachineAndBoundToTheVip(Flow flow) {
        return flow.name().startsWith("machine") && flow.kind() == Kind.TCP;
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_OFF", "PAUSE", "KILL", "TERMINATE"})
    void theFormerHolderServesNothingAfter(Fault fault) throws Exception {
        Node former = holder();
        Instant since = askOnEveryPath(former, askFromInside(former));
        fault.inject(cluster, former);
        assertServesNothingAfterItsSuccessor(former, since);
        Instant mended = Instant.now();
        fault.mend(cluster, former);
        awaitAllReady();
        assertThat(service.served().outOfTurn(mended, Instant.now()))
                .as("while its agent comes back")
                .isEmpty();
    }

    @Test
    void aMemberAndItsContainersReachTheRealHolder() throws Exception {
        Node holder = holder();
        awaitServedBy(holder, askFromInside(allBut(holder).getFirst()));
    }

    /** The file has the firewall's NAT rules, and begins as Debian's does. */
    @Test
    void aStandbyServesNothingWhileItsFirewallIsReloaded() throws Exception {
        Node holder = holder();
        Node standby = allBut(holder).getFirst();
        Path firewall = cluster.directory().resolve("firewall.conf");
        StringBuilder rules = new StringBuilder();
        for (String table : List.of("ip docker", "ip6 docker")) {
            rules.append(nft(standby, "list table " + table).output());
        }
        Files.writeString(firewall, "flush ruleset\n" + rules);
        awaitServedBy(holder, askFromInside(standby));
        Instant since = Instant.now();

        assertThat(nft(standby, "-f", firewall.toString())).matches(Programs.Outcome::succeeded);
        Thread.sleep(WATCHED);
        Fault.PAUSE.inject(cluster, standby);
        assertThat(nft(standby, "-f", firewall.toString())).matches(Programs.Outcome::succeeded);
        Thread.sleep(WATCHED);

        assertThat(flowsServedBy(standby, since)).isEmpty();
        Fault.PAUSE.mend(cluster, standby);
        VIPS.forEach(vip -> addOtherNetfilterRules(standby.namespace(), vip));
        awaitAllReady();
    }

    @Test
    void aMemberWithTheVipOnLoopbackServesWhatADirectorSendsIt() throws Exception {
        Node server = allBut(holder()).getFirst();
        server.namespace().sysctl("net.ipv4.conf.all.arp_ignore=1");
        server.namespace().ip("address", "add", VIP + "/32", "dev", "lo");
        awaitServedBy(
                server, ask(network.observer(), List.of(PublishedService.pinnedFlow(server, Kind.TCP, VIP, PORT))));
        server.namespace().ip("address", "delete", VIP + "/32", "dev", "lo");
    }

    /** As with {@code externalIPs}, in both modes of kube-proxy. */
    @Test
    void aVipThatKubeProxyServesIsTranslatedOnEveryNode() throws Exception {
        Node member = allBut(holder()).getFirst();
        NetworkNamespace machine = member.namespace();
        run(machine, "iptables -t nat -N KUBE-SERVICES");
        run(machine, "iptables -t nat -N KUBE-EXT-WEB");
        run(machine, "iptables -t nat -A KUBE-SERVICES -d " + VIP + " -p tcp --dport 80 -j KUBE-EXT-WEB");
        assertThat(nft(machine, """
                table ip6 kube-proxy {
                    chain web {
                    }
                    map service-ips {
                        type ipv6_addr . inet_proto . inet_service : verdict
                        elements = { %s . tcp . 80 : goto web }
                    }
                }
                """.formatted(VIP6))).matches(Programs.Outcome::succeeded);
        List<Flow> flows = VIPS.stream()
                .map(vip -> PublishedService.pinnedFlow(member, Kind.NEW_TCP, vip, NAMED_PORT))
                .toList();
        awaitServedBy(member, ask(network.observer(), flows));
        run(machine, "iptables -t nat -F KUBE-SERVICES");
        run(machine, "nft delete table ip6 kube-proxy");
        awaitSilent(member);
    }

    @Test
    @Tag("thorough")
    void aVipThatIsKeptWithoutAQuorumIsStillServed() throws Exception {
        assertThat(define(DEFINITION.formatted(",\"onQuorumLoss\":\"keep\"")).status())
                .isEqualTo(202);
        Node holder = holder();
        awaitTrue(
                "the holder knows the definition",
                () -> rest(holder).get("/v1/vips/default").body().contains("\"keep\""));
        List<Flow> flows = ask(network.observer(), fromTheSegment(holder));
        awaitServedBy(holder, flows);
        allBut(holder).forEach(node -> Fault.PAUSE.inject(cluster, node));
        awaitTrue("it is kept", () -> rest(holder).metric("quorumvip_vip_kept_without_quorum", "") == 1);
        awaitServedBy(holder, flows);
        allBut(holder).forEach(node -> Fault.PAUSE.mend(cluster, node));
        awaitAllReady();
        cluster.awaitAccepted(() -> define(DEFINITION.formatted("")));
    }

    @Test
    @Tag("thorough")
    void theFenceOutlastsTheAgentAndDoctorFindsTheRuleWhenItIsGone() throws Exception {
        Node member = allBut(holder()).getFirst();
        Fault.TERMINATE.inject(cluster, member);
        assertThat(cluster.agent(member).awaitEnd(PATIENCE)).hasValue(0);
        Path saved = cluster.directory().resolve("nftables.conf");
        Files.writeString(
                saved,
                nft(member, "list", "table", "ip", "quorumvip_8800").output()
                        + nft(member, "list", "table", "ip6", "quorumvip_8800").output());
        assertThat(cluster.cli(member, "clear")).matches(Programs.Outcome::succeeded);
        assertThat(cluster.cli(member, "doctor").output())
                .containsPattern("WARN +NAT rules +this machine has NAT rules for .*" + VIP
                        + " \\(table ip docker, chain published");
        List<Flow> flows = List.of(PublishedService.pinnedFlow(member, Kind.NEW_UDP, VIP, NAMED_PORT));
        awaitServedBy(member, ask(network.observer(), flows));

        assertThat(nft(member, "-f", saved.toString())).matches(Programs.Outcome::succeeded, "a saved ruleset loads");
        awaitSilent(member);
        assertThat(cluster.cli(member, "doctor").output()).containsPattern("OK +NAT rules +the kernel fence covers");
        Fault.TERMINATE.mend(cluster, member);
        awaitAllReady();
    }

    /** Starts clients on the segment, and returns when the holder has served each flow. */
    private Instant askOnEveryPath(Node holder, List<Flow> local) throws Exception {
        List<Flow> flows = new ArrayList<>(ask(network.observer(), fromTheSegment(holder)));
        flows.addAll(local);
        awaitServedBy(holder, flows);
        ask(
                network.observer(),
                allBut(holder).stream()
                        .map(node -> PublishedService.pinnedFlow(node, Kind.UDP, VIP, PORT))
                        .toList());
        return Instant.now();
    }

    private static List<Flow> fromTheSegment(Node node) {
        List<Flow> flows = new ArrayList<>();
        for (String vip : VIPS) {
            for (Kind kind : Kind.values()) {
                flows.add(PublishedService.pinnedFlow(node, kind, vip, PORT));
                flows.add(PublishedService.pinnedFlow(node, kind, vip, NAMED_PORT));
            }
            for (Kind kind : List.of(Kind.TCP, Kind.NEW_TCP)) {
                flows.add(PublishedService.pinnedFlow(node, kind, vip, IPTABLES_PORT));
                flows.add(PublishedService.pinnedFlow(node, kind, vip, REDIRECT_PORT));
            }
            flows.add(PublishedService.pinnedFlow(node, Kind.UDP, vip, STATELESS_PORT));
            flows.add(PublishedService.pinnedFlow(node, Kind.UDP, vip, INTERCEPTED_PORT));
        }
        return flows;
    }

    /** Starts clients on the machine and in its container. */
    private List<Flow> askFromInside(Node node) throws Exception {
        List<Flow> flows = new ArrayList<>(ask(node.namespace(), toNamedPort("machine " + node)));
        flows.addAll(ask(PublishedService.container(node), toNamedPort("container on " + node)));
        return flows;
    }

    private static List<Flow> toNamedPort(String origin) {
        List<Flow> flows = new ArrayList<>();
        for (String vip : VIPS) {
            for (Kind kind : Kind.values()) {
                flows.add(PublishedService.flow(origin, kind, vip, NAMED_PORT));
            }
        }
        return flows;
    }

    private List<Flow> ask(NetworkNamespace from, List<Flow> flows) throws Exception {
        clients.add(service.ask(from, flows, INTERVAL));
        return flows;
    }

    private void assertServesNothingAfterItsSuccessor(Node former, Instant since) throws InterruptedException {
        awaitTrue(
                "another node serves",
                () -> service.served().firstByAnotherThan(former.name(), since).isPresent());
        awaitTrue("the address is off", () -> VIPS.stream().noneMatch(vip -> hasAddress(former, vip)));
        // Long enough for TCP to retransmit what the closed gates have dropped.
        Thread.sleep(WATCHED.multipliedBy(2));
        Request first =
                service.served().firstByAnotherThan(former.name(), since).orElseThrow();
        assertThat(flowsServedBy(former, first.servedAt()))
                .as("flows that %s served after %s", former, first)
                .isEmpty();
    }

    private void awaitServedBy(Node server, List<Flow> flows) {
        Instant since = Instant.now();
        List<String> names = flows.stream().map(Flow::name).toList();
        Cluster.await(PATIENCE, () -> flowsServedBy(server, since).containsAll(names));
        assertThat(flowsServedBy(server, since))
                .as("flows that %s serves", server)
                .containsAll(names);
    }

    private void awaitSilent(Node server) {
        awaitTrue(
                server + " serves nothing",
                () -> flowsServedBy(server, Instant.now().minus(WATCHED)).isEmpty());
    }

    private Set<String> flowsServedBy(Node server, Instant since) {
        return service.served().since(since).stream()
                .filter(request -> request.server().equals(server.name()))
                .map(Request::flow)
                .collect(Collectors.toSet());
    }

    private static String run(NetworkNamespace machine, String command) {
        return Programs.run(machine.inside(List.of(command.split(" "))));
    }
}
