package dev.quorumvip.e2e.stored;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings the agents of one release into a {@link Situation}, and stores their data directories. */
final class History {
    private static final String FIRST_RELEASE = "0.1.0";

    /** The agents take a snapshot when the log has been quiet for two seconds. */
    private static final Duration BUSY = Duration.ofSeconds(1);

    /** The fields that each feature level added, from level 1 on. Add those of a new level. */
    private static final List<String> FIELDS_OF_LEVELS = List.of("""
            "priorities":{"n2":150},"preemption":{"mode":"always"},"lockDelay":"2s","ifNoneHealthy":"stay",
            "healthChecks":[{"name":"agent","http":{"port":9900,"path":"/livez"}}]""", """
            "ports":["443/TCP"],"gateway":"10.77.0.100",
            "healthChecks":[{"name":"agent","tcp":{"port":9900},"weight":-10}]""", """
            "nodes":["n1","n2","n3"],"connections":"keep",
            "healthChecks":[{"name":"agent","listening":{"port":8800}}]""", """
            "owner":"somebody","ownerGeneration":3,"ownerKind":"virtualip\"""");

    /** The VIP that cannot be held: no node has its interface. */
    private static final String WITHOUT_INTERFACE = "shared-eth1";

    private final Cluster cluster;
    private final StoredCluster stored;
    private final List<Node> founders;
    private int labelChanges;

    History(Cluster cluster, StoredCluster stored) {
        this.cluster = cluster;
        this.stored = stored;
        this.founders = cluster.nodes().subList(0, 3);
    }

    void store() throws IOException {
        switch (stored.situation()) {
            case CRASH -> crash();
            case RECOVERED -> recover();
            case SHUTDOWN -> shutDown();
            case HELD_BACK -> upgradeWithoutSpare();
        }
    }

    private void crash() throws IOException {
        found();
        Node spare = cluster.nodes().getLast();
        cluster.start(spare, cluster.optionsAlone(spare).joining(founders));
        awaitReady();
        defineVips();
        cluster.awaitAccepted(() -> agent().request("POST", "/v1/members/n4/drain", ""));
        awaitHeld();

        Set<Path> snapshots = fillUntilSnapshot();
        rename(spare);
        changeVips();
        Reported reported = awaitAgreement();
        Node leader = cluster.leader().orElseThrow();
        killWithUncommittedEntry(leader);
        if (!snapshots().equals(snapshots)) {
            throw new IllegalStateException(
                    "the agents took a snapshot after the last changes: try again on an idle machine");
        }
        stored.pack(cluster, cluster.nodes(), reported.withUncommittedOn(leader));
    }

    private void recover() throws IOException {
        Reported before = new StoredCluster(stored.release(), Situation.CRASH).unpack(cluster.directory());
        Node survivor = founders.stream()
                .filter(node -> !node.name().equals(before.uncommittedOn()))
                .findFirst()
                .orElseThrow();
        StoredCluster.start(cluster, survivor, before);
        List<String> command = List.of(cluster.launcher(survivor).toString(), "recover", "--yes");
        cluster.awaitTrue(
                "the cluster is recovered",
                () -> survivor.namespace().attempt(command, Cluster.PATIENCE).succeeded());
        awaitReady();
        awaitNewestLevel();
        changeAndKill(List.of(survivor));
    }

    private void shutDown() throws IOException {
        found();
        defineVips();
        awaitHeld();
        Node last = founders.getLast();
        founders.stream().filter(node -> !node.equals(last)).forEach(this::stop);
        Reported reported = Reported.by(agent());
        stop(last);
        stored.pack(cluster, founders, reported);
    }

    private void upgradeWithoutSpare() throws IOException {
        Reported before = new StoredCluster(FIRST_RELEASE, Situation.CRASH).unpack(cluster.directory());
        founders.forEach(node -> StoredCluster.start(cluster, node, before));
        awaitReady();
        changeAndKill(founders);
    }

    private void changeAndKill(List<Node> nodes) throws IOException {
        awaitHeld();
        define("changed", "\"addresses\":[\"10.77.0.52/24\",\"10.77.0.54/24\"]");
        define("later", "\"address\":\"10.77.0.55/24\"");
        Reported reported = awaitAgreement();
        cluster.killAll();
        stored.pack(cluster, nodes, reported);
    }

    private void found() {
        cluster.found(founders);
        awaitReady();
        cluster.awaitTrue(
                "three members vote",
                () -> agent().voters().size() == 3 && agent().metric("quorumvip_voters_settling", "") == 0);
        awaitNewestLevel();
    }

    private void defineVips() {
        define("web", "\"address\":\"10.77.0.50/24\"");
        define("changed", "\"address\":\"10.77.0.51/24\"");
        define("deleted", "\"address\":\"10.77.0.53/24\"");
        define("shared-eth0", "\"addresses\":[\"fd00:77::50/64\",\"fe80::50/64\"],\"interface\":\"eth0\"");
        int levels = Math.min(Reported.by(agent()).featureLevel(), FIELDS_OF_LEVELS.size());
        for (int level = 1; level <= levels; level++) {
            define("level-" + level, "\"address\":\"10.77.0.6" + level + "/24\"," + FIELDS_OF_LEVELS.get(level - 1));
        }
    }

    /** Returns the snapshots once every voter has a new one, so that the next changes stay in the log. */
    private Set<Path> fillUntilSnapshot() {
        Set<Path> before = snapshots();
        while (!founders.stream()
                .allMatch(node -> snapshots().stream()
                        .anyMatch(file -> file.startsWith(cluster.dataDir(node)) && !before.contains(file)))) {
            changeLabel();
        }
        return snapshots();
    }

    /** A cluster at level 1 keeps the old name. */
    private void rename(Node node) {
        cluster.terminate(node);
        awaitBusily(node + " has stopped", () -> !cluster.runs(node));
        cluster.start(node, cluster.optionsAlone(node).joining(founders).named("renamed"));
        awaitBusily(node + " is ready", () -> cluster.rest(node).ready());
    }

    private void changeVips() {
        // Below level 3, this revokes the grant. From level 3 on, it amends it.
        define("changed", "\"addresses\":[\"10.77.0.51/24\",\"10.77.0.52/24\"]");
        // Below level 3, this is refused. If it were accepted in a replay, all later revisions would differ.
        agent().request(
                        "PUT",
                        "/v1/vips/" + WITHOUT_INTERFACE,
                        "{\"addresses\":[\"fd00:78::50/64\",\"fe80::50/64\"],\"interface\":\"eth1\"}");
        cluster.awaitAccepted(() -> agent().request("DELETE", "/v1/vips/deleted", ""));
        define("last", "\"address\":\"10.77.0.56/24\"");
    }

    private void killWithUncommittedEntry(Node leader) {
        cluster.running().stream().filter(node -> !node.equals(leader)).forEach(cluster::kill);
        var unanswered = CompletableFuture.runAsync(() -> cluster.rest(leader)
                .request("PUT", "/v1/vips/" + Reported.UNCOMMITTED_VIP, "{\"address\":\"10.77.0.57/24\"}"));
        cluster.awaitTrue(
                "the leader has written the entry",
                () -> files(cluster.dataDir(leader), "log_").stream().anyMatch(History::hasUncommittedVip));
        cluster.kill(leader);
        unanswered.cancel(true);
    }

    private static boolean hasUncommittedVip(Path segment) {
        try {
            return Files.readString(segment, StandardCharsets.ISO_8859_1).contains(Reported.UNCOMMITTED_VIP);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until all agents have reported the same for a while, so that each has it on disk. */
    private Reported awaitAgreement() {
        awaitBusily("the VIPs are held", this::allHeld);
        cluster.awaitTrue("all agents report the same", () -> {
            changeLabel();
            List<String> before = summary(agent());
            return allHeld()
                    && !Cluster.await(
                            BUSY,
                            () -> cluster.running().stream()
                                    .anyMatch(
                                            node -> !summary(cluster.rest(node)).equals(before)));
        });
        return Reported.by(agent());
    }

    private static List<String> summary(AgentRest agent) {
        return Reported.by(agent).vips().stream()
                .map(vip -> vip.path("name") + " " + vip.path("revision") + " " + vip.at("/holder/grant"))
                .toList();
    }

    private void awaitHeld() {
        cluster.awaitTrue("the VIPs are held", this::allHeld);
    }

    private boolean allHeld() {
        return Reported.by(agent()).vips().stream()
                .filter(vip -> !vip.path("name").asText().equals(WITHOUT_INTERFACE))
                .allMatch(vip -> vip.path("state").asText().equals("HELD"));
    }

    /** Waits, and keeps the log too busy for a snapshot. */
    private void awaitBusily(String what, BooleanSupplier condition) {
        cluster.awaitTrue(what, () -> {
            changeLabel();
            return Cluster.await(BUSY, condition);
        });
    }

    private void changeLabel() {
        String name = agent().status().at("/node/name").asText();
        String labels = "{\"labels\":{\"change\":\"" + ++labelChanges + "\"}}";
        cluster.awaitAccepted(() -> agent().request("PUT", "/v1/members/" + name + "/labels", labels));
    }

    private void define(String name, String fields) {
        cluster.awaitAccepted(() -> agent().request("PUT", "/v1/vips/" + name, "{" + fields + "}"));
    }

    private void awaitReady() {
        cluster.awaitTrue(
                "the agents are ready",
                () -> cluster.running().stream()
                        .allMatch(node -> cluster.rest(node).ready()));
    }

    private void awaitNewestLevel() {
        cluster.awaitTrue("the feature level has risen", () -> {
            JsonNode level = agent().status().path("featureLevel");
            return level.path("level").equals(level.path("newest"));
        });
    }

    private void stop(Node node) {
        cluster.terminate(node);
        cluster.awaitTrue(node + " has stopped", () -> !cluster.runs(node));
    }

    private AgentRest agent() {
        return cluster.rest(cluster.running().getFirst());
    }

    private Set<Path> snapshots() {
        return files(cluster.directory(), "snapshot.").stream()
                .filter(file -> file.toString().matches(".*_\\d+"))
                .collect(Collectors.toSet());
    }

    /** Not by {@link Files#walk}, which fails if an agent deletes a file meanwhile. */
    private static List<Path> files(Path directory, String prefix) {
        return Stream.ofNullable(directory.toFile().listFiles())
                .flatMap(Stream::of)
                .flatMap(file -> file.getName().startsWith(prefix)
                        ? Stream.of(file.toPath())
                        : files(file.toPath(), prefix).stream())
                .toList();
    }
}
