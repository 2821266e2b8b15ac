package dev.quorumvip.e2e.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.upgrade.Replacement.First;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster of one release becomes one of another, and goes back, machine by machine, under load. Of four agents three vote
 * and one is a spare.
 */
final class UpgradeRun {
    /** Each with the address that clients ping. */
    static final Map<String, String> VIPS = Map.of("web", "10.77.0.50", "db", "10.77.0.60", "mail", "10.77.0.61");

    private static final Duration READY = Cluster.PATIENCE;

    private final Cluster cluster;
    private final Replacement replacement;
    private final Security security;
    private final Report report;
    private final Release former;
    private final Release present;

    UpgradeRun(
            Cluster cluster,
            String profile,
            boolean strict,
            Security security,
            Watch watch,
            Release former,
            Release present,
            Report report) {
        this.cluster = cluster;
        this.replacement = new Replacement(cluster, profile, strict, security, watch, report);
        this.security = security;
        this.report = report;
        this.former = former;
        this.present = present;
    }

    void run() throws InterruptedException {
        found();
        int formerLevel = level(first()).path("newest").asInt();
        expect(
                Cluster.await(READY, () -> level(first()).path("level").asInt() == formerLevel),
                "the cluster did not reach feature level " + formerLevel + ": " + level(first()));
        replacement.mixed(present, former);
        addSpare();
        SortedMap<String, JsonNode> wanted = configuration();
        try (WriteLoad load = new WriteLoad(cluster)) {
            replacement.all(present, First.HOLDER);
            speak(former, present);
            replacement.all(former, First.LEADER);
            speak(present, former);
            replacement.allInTrouble(present, First.VOTER);
            replacement.all(former, First.SPARE);
            replacement.all(present, First.HOLDER, down -> expectKeptDownBy(down, formerLevel));
            report.say("%d changes were taken meanwhile", load.taken());
        }
        finishUpgrade(formerLevel);
        expectSame(wanted, configuration());
        expectToldThatItIsTooOld(spare());
    }

    /** A cluster that was given no secret is upgraded once, and gets one with the feature level. */
    void runWithoutSecret() throws InterruptedException {
        found();
        int formerLevel = level(first()).path("newest").asInt();
        addSpare();
        SortedMap<String, JsonNode> wanted = configuration();
        try (WriteLoad _ = new WriteLoad(cluster)) {
            replacement.all(present, First.HOLDER);
            expect(secrets().equals(Set.of("")), "an agent has a secret while a downgrade is possible");
            replacement.withoutLoss("the cluster got a secret", () -> {
                finishUpgrade(formerLevel);
                expect(Cluster.await(READY, this::haveOnlyOneSecret), "the agents do not end with one secret");
            });
        }
        put("/v1/members/n1/labels", "{\"labels\":{\"rack\":\"a\"}}");
        expectSame(wanted, configuration());
        AgentProcess stranger = rejoinWiped(spare(), present);
        expect(
                Cluster.await(READY, () -> stranger.output().contains("quorumvip members add")),
                "a machine without a token was not refused: " + stranger.output());
    }

    private boolean haveOnlyOneSecret() {
        return secrets().size() == 1
                && cluster.nodes().stream()
                        .allMatch(node -> cluster.agent(node).output().contains("no other secret is accepted"));
    }

    private Set<String> secrets() {
        Set<String> all = new HashSet<>();
        for (Node node : cluster.nodes()) {
            Path file = cluster.dataDir(node).resolve("secrets");
            try {
                all.add(Files.exists(file) ? Files.readString(file) : "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return all;
    }

    private boolean awaitReady(List<Node> nodes) {
        return Cluster.await(
                READY, () -> nodes.stream().allMatch(node -> cluster.rest(node).ready()));
    }

    private List<Node> founders() {
        return cluster.nodes().subList(0, 3);
    }

    private void found() {
        List<Node> founders = founders();
        founders.forEach(node ->
                replacement.start(node, former, cluster.optionsAlone(node).foundedBy(founders)));
        expect(awaitReady(founders), "the agents of " + former + " formed no cluster");
        put("/v1/members/n1/labels", "{\"labels\":{\"rack\":\"a\"}}");
        // With TLS, the agent's own port answers no plain HTTP.
        String check = security.hasTls() ? "\"tcp\":{\"port\":9900}" : "\"http\":{\"port\":9900,\"path\":\"/livez\"}";
        put("/v1/vips/web", """
                {"addresses":["10.77.0.50/24","10.77.0.54/24"],"priorities":{"n2":101},
                 "healthChecks":[{"name":"agent",%s}]}""".formatted(check));
        put("/v1/vips/db", "{\"address\":\"10.77.0.60/24\",\"owner\":\"somebody\",\"ownerGeneration\":3}");
        put("/v1/vips/mail", "{\"address\":\"10.77.0.61/24\",\"lockDelay\":\"2s\",\"ports\":[\"25/TCP\"]}");
        awaitShown(VIPS.keySet().stream().map(UpgradeRun::vipKey).toList());
        report.say("founded by %s, with %s", former, VIPS.keySet());
    }

    private void addSpare() {
        Node fourth = cluster.nodes().getLast();
        replacement.start(fourth, former, cluster.optionsAlone(fourth).joining(founders()));
        expect(awaitReady(cluster.nodes()), fourth + " was not let in");
        awaitShown(List.of(memberKey(fourth.name())));
    }

    /** Status 202 means that a change is committed. The agent that took it may show it only later. */
    private void awaitShown(List<String> keys) {
        expect(
                Cluster.await(READY, () -> configuration().keySet().containsAll(keys)),
                "the agent does not show all of " + keys);
    }

    private void put(String path, String body) {
        replacement.change(first(), "PUT", path, body);
    }

    private AgentRest door() {
        return cluster.rest(cluster.nodes().getFirst());
    }

    /** One that has the log, and so can tell events. On a busy machine a spare may have taken any voter's place. */
    private Node voter() {
        Set<Long> voters = door().voters();
        return cluster.nodes().stream()
                .filter(node -> voters.contains(cluster.rest(node).id()))
                .findFirst()
                .orElseThrow();
    }

    private Node spare() {
        return replacement.first(First.SPARE);
    }

    /** What people have set, by what it is of. */
    private SortedMap<String, JsonNode> configuration() {
        SortedMap<String, JsonNode> all = new TreeMap<>();
        for (JsonNode vip : door().get("/v1/vips").json().path("vips")) {
            if (VIPS.containsKey(vip.path("name").asText())) {
                all.put(vipKey(vip.path("name").asText()), vip.path("spec"));
            }
        }
        for (JsonNode member : door().members().toList()) {
            all.put(
                    memberKey(member.path("name").asText()),
                    ((ObjectNode) member).retain("id", "name", "address", "labels", "drained"));
        }
        return all;
    }

    private static String vipKey(String name) {
        return "virtual IP " + name;
    }

    private static String memberKey(String name) {
        return "member " + name;
    }

    private void expectSame(SortedMap<String, JsonNode> before, SortedMap<String, JsonNode> after) {
        before.forEach((what, was) ->
                expect(was.equals(after.get(what)), what + " was " + was + " and is " + after.get(what)));
        expect(before.keySet().equals(after.keySet()), "there were " + before.keySet() + " and are " + after.keySet());
        report.say("all virtual IPs and members are what they were");
    }

    private void speak(Release commands, Release agents) {
        String pair = "the command line of " + commands + " with agents of " + agents;
        List<String> troubles = CommandLines.tryAll(commands, voter(), security.ofClients());
        troubles.forEach(trouble -> report.trouble(pair + ": " + trouble));
        if (troubles.isEmpty()) {
            report.say("%s works", pair);
        }
    }

    /** All others run this release. The member that is down might come back with the former one. */
    private void expectKeptDownBy(Node down, int formerLevel) {
        Node asked = cluster.running().getFirst();
        boolean told = Cluster.await(READY, () -> keptDownBy(asked).equals(List.of(down.name() + " SILENT")));
        Programs.Outcome finish = cli(asked, "finish-upgrade");
        boolean refused = !finish.succeeded() && finish.output().contains(down.name());
        String status = cli(asked, "status").output();
        expect(
                told && refused && level(asked).path("level").asInt() == formerLevel && status.contains("kept from"),
                down + " is down and does not keep the feature level down, or is not named: " + level(asked) + "\n"
                        + finish.output() + status);
        report.say("%s is down, and keeps the feature level down: %s", down, level(asked));
    }

    private Programs.Outcome cli(Node node, String command) {
        return cluster.cli(
                node,
                Stream.concat(Stream.of(command), security.ofClients().stream()).toArray(String[]::new));
    }

    private List<String> keptDownBy(Node asked) {
        return level(asked)
                .path("keptDownBy")
                .valueStream()
                .map(each ->
                        each.path("name").asText() + " " + each.path("reason").asText())
                .toList();
    }

    /** The agents have the default downgrade window, so only the command raises the level. */
    private void finishUpgrade(int formerLevel) {
        boolean allUpgraded =
                Cluster.await(READY, () -> level(first()).path("risesInMillis").isNumber());
        expect(
                allUpgraded && level(first()).path("level").asInt() == formerLevel,
                "the downgrade window is not open: " + level(first()));
        Programs.Outcome finish = cli(first(), "finish-upgrade");
        expect(finish.succeeded(), "finish-upgrade failed: " + finish.output());
        boolean risen = Cluster.await(READY, () -> cluster.rest(first()).hasNewestFeatureLevel());
        expect(risen, "the feature level has not risen: " + level(first()));
        report.say("the feature level has risen: %s", level(first()));
    }

    private Node first() {
        return cluster.nodes().getFirst();
    }

    private JsonNode level(Node asked) {
        return cluster.rest(asked).status().path("featureLevel");
    }

    private AgentProcess rejoinWiped(Node node, Release release) throws InterruptedException {
        cluster.terminate(node);
        cluster.awaitEnd(node, READY);
        cluster.wipe(node);
        List<Node> others =
                cluster.nodes().stream().filter(each -> !each.equals(node)).toList();
        return replacement.start(node, release, cluster.optionsAlone(node).joining(others));
    }

    /** From now on the former release is too old. */
    private void expectToldThatItIsTooOld(Node node) throws InterruptedException {
        AgentProcess agent = rejoinWiped(node, former);
        expect(
                Cluster.await(READY, () -> agent.output().contains("feature level")),
                "an agent of " + former + " was not told that it is too old: " + agent.output());
        expect(!cluster.rest(node).ready(), "an agent that is too old says that it is ready");
        report.say("an agent of %s is told that it is too old", former);
    }

    private void expect(boolean holds, String otherwise) {
        if (!holds) {
            report.trouble(otherwise);
        }
    }
}
