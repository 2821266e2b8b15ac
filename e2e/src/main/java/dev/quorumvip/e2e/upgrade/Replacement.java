package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.ProcessorWaits;
import dev.quorumvip.e2e.upgrade.Watch.Seen;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Replaces the agents of a cluster one after the other, and judges by the wire what clients noticed. Times count only while no
 * process has to wait for a processor; who answered counts always.
 */
final class Replacement {
    /** What one move may cost a client. */
    private static final Duration MOST_LOST = Duration.ofMillis(50);

    /** Of the time in which one agent stops, or starts: with more, a slow machine may be the cause of what is slow. */
    private static final double BUSY = 0.1;

    /** An agent that has just started is compiled for some seconds, and four machines share these processors. */
    private static final Duration CALM = Duration.ofSeconds(15);

    private static final int MOST_MOVES = 2;
    private static final Duration READY = Cluster.PATIENCE;
    private static final Duration FAULT = Duration.ofSeconds(1);

    /** Who is replaced first; the others follow in the order of their names. */
    enum First {
        HOLDER("a holder"),
        LEADER("the leader"),
        VOTER("a voter that holds nothing"),
        SPARE("the spare");

        private final String words;

        First(String words) {
            this.words = words;
        }
    }

    /** From one moment to the next. */
    private record Stretch(String what, Instant from, Instant to, double waits) {}

    interface Deed {
        void run() throws InterruptedException;
    }

    private final Cluster cluster;
    private final String profile;
    private final boolean strict;
    private final Security security;
    private final Watch watch;
    private final Report report;

    /** The nodes that should run an agent, and its release. */
    private final Map<Node, Release> started = new TreeMap<>(Comparator.comparing(Node::name));

    /** @param strict whether it counts how often a virtual IP moved, and how long it was away */
    Replacement(Cluster cluster, String profile, boolean strict, Security security, Watch watch, Report report) {
        this.cluster = cluster;
        this.profile = profile;
        this.strict = strict;
        this.security = security;
        this.watch = watch;
        this.report = report;
    }

    /** One that is such a node now, or any. */
    Node first(First kind) {
        Set<Long> voters = cluster.rest(cluster.nodes().getFirst()).voters();
        List<Node> holders = watch.holders();
        return cluster.nodes().stream()
                .filter(node -> switch (kind) {
                    case HOLDER -> holders.contains(node);
                    case LEADER -> cluster.leader().filter(node::equals).isPresent();
                    case VOTER ->
                        !holders.contains(node)
                                && voters.contains(cluster.rest(node).id());
                    case SPARE -> !voters.contains(cluster.rest(node).id());
                })
                .findFirst()
                .orElseGet(() -> cluster.nodes().getFirst());
    }

    private List<Node> order(First kind) {
        Node first = first(kind);
        List<Node> order = new ArrayList<>(cluster.nodes());
        order.remove(first);
        order.addFirst(first);
        return order;
    }

    /** As whoever looks after the machines does it: one is ready before the next is stopped. */
    void all(Release next, First kind) throws InterruptedException {
        all(next, kind, last -> {});
    }

    /**
     * The same.
     *
     * @param whileDown told when the last one has stopped, and is not replaced yet
     */
    void all(Release next, First kind, Consumer<Node> whileDown) throws InterruptedException {
        awaitSettled();
        List<Node> order = order(kind);
        List<Stretch> stretches = new ArrayList<>();
        for (Node node : order) {
            if (strict) {
                ProcessorWaits.awaitFew(BUSY, CALM);
            }
            stretches.add(timed(node + " stopped", () -> stop(node)));
            if (node.equals(order.getLast())) {
                whileDown.accept(node);
            }
            stretches.add(timed(node + " started", () -> start(node, next)));
        }
        stretches.add(timed("all was over", this::awaitSettled));
        judge("%s, %s first (%s)".formatted(next, kind.words, order), stretches, MOST_MOVES);
    }

    /** Runs a step that must cost no client a packet. */
    void withoutLoss(String what, Deed deed) throws InterruptedException {
        awaitSettled();
        Stretch stretch = timed(what, deed);
        for (Seen seen : watch.between(stretch.from(), stretch.to())) {
            if (seen.moves() > 0
                    || !seen.lostAt().isEmpty()
                    || !seen.doubleAnswers().isEmpty()) {
                report.trouble("while " + what + ", a client noticed " + seen);
            }
        }
        report.say("%s", what);
    }

    private void stop(Node node) {
        boolean former = !Release.current().equals(started.remove(node));
        cluster.terminate(node);
        OptionalInt code = cluster.awaitEnd(node, READY);
        // 0.5.0 exits with 1 if definitions reach it while it stops. It has released its VIPs by then.
        if (former
                && cluster.agent(node).output().contains("at dev.quorumvip.agent.linux.nftables.TableKeeper.keep(")) {
            report.say("the former release's agent on %s failed while it stopped, which is its known fault", node);
        } else if (code.orElse(-1) != 0) {
            report.trouble("the agent on " + node + " was to stop, and ended with " + code);
        }
    }

    private static Stretch timed(String what, Deed deed) throws InterruptedException {
        Instant from = Instant.now();
        ProcessorWaits waits = ProcessorWaits.start();
        deed.run();
        return new Stretch(what, from, Instant.now(), waits.share());
    }

    /**
     * One of three is replaced, and each of the three leads once while the others have the virtual IPs; then it goes back.
     * Leadership is kept off nodes that hold any.
     */
    void mixed(Release odd, Release others) throws InterruptedException {
        awaitSettled();
        Instant from = Instant.now();
        List<Node> three = cluster.running();
        Node changed = three.getLast();
        stop(changed);
        start(changed, odd);
        for (Node leader : three) {
            List<Node> holders =
                    three.stream().filter(node -> !node.equals(leader)).toList();
            moveAll(holders);
            boolean so = Cluster.await(
                    READY,
                    () -> cluster.leader().equals(Optional.of(leader))
                            && Set.copyOf(watch.holders()).equals(Set.copyOf(holders)));
            if (!so) {
                report.trouble("with %s on %s, %s does not lead while %s hold: %s"
                        .formatted(odd, changed, leader, holders, cluster.condition()));
            }
        }
        stop(changed);
        start(changed, others);
        awaitSettled();
        judge(
                "%s on %s alone, each of %s the leader once".formatted(odd, changed, three),
                List.of(new Stretch("they led", from, Instant.now(), 1)),
                Integer.MAX_VALUE);
    }

    /** One virtual IP to the first, the others to the second. */
    private void moveAll(List<Node> holders) {
        List<String> vips = watch.vips();
        for (String vip : vips) {
            Node to = vip.equals(vips.getFirst()) ? holders.getFirst() : holders.getLast();
            change(to, "POST", "/v1/vips/" + vip + "/move", "{\"to\":\"" + to.name() + "\"}");
        }
    }

    /** Asks until the change is accepted. An agent that has just started may time out, or have no session yet. */
    void change(Node asked, String method, String path, String body) {
        AtomicReference<HttpReply> last = new AtomicReference<>();
        boolean accepted = Cluster.await(READY, () -> {
            HttpReply reply = cluster.rest(asked).request(method, path, body);
            last.set(reply);
            return reply.status() == 202;
        });
        if (!accepted) {
            report.trouble(method + " " + path + " " + body + " was answered " + last.get());
        }
    }

    /** With agents that are killed, and one that is cut off, while half of them have been replaced. */
    void allInTrouble(Release next, First kind) throws InterruptedException {
        awaitSettled();
        Instant from = Instant.now();
        List<Node> order = order(kind);
        for (int i = 0; i < order.size(); i++) {
            if (i == order.size() / 2) {
                strike(Fault.KILL, first(First.HOLDER));
                strike(Fault.CUT_OFF, first(First.LEADER));
            }
            cluster.kill(order.get(i));
            start(order.get(i), next);
        }
        awaitSettled();
        judge(
                "%s, %s first (%s), all killed, and worse in the midst of it".formatted(next, kind.words, order),
                List.of(new Stretch("they were killed", from, Instant.now(), 1)),
                Integer.MAX_VALUE);
    }

    private void strike(Fault fault, Node node) throws InterruptedException {
        fault.inject(cluster, node);
        Thread.sleep(FAULT);
        fault.mend(cluster, node);
        awaitReady();
        awaitSettled();
    }

    private void start(Node node, Release next) {
        start(node, next, cluster.optionsAlone(node));
        awaitReady();
    }

    AgentProcess start(Node node, Release release, StartOptions options) {
        started.put(node, release);
        cluster.install(node, release.launcher());
        return cluster.start(
                node,
                (security.secret() ? options : options.withoutSecret())
                        .with("--failover-profile", profile)
                        .with(security.ofAgents().toArray(String[]::new)));
    }

    /** Until each agent has been ready. On a busy machine leases expire, and all four are seldom ready at once. */
    private void awaitReady() {
        List<Node> missing = new ArrayList<>(started.keySet());
        boolean all = Cluster.await(READY, () -> {
            missing.removeIf(node -> cluster.rest(node).ready());
            return missing.isEmpty();
        });
        if (!all) {
            report.trouble(missing + " did not get ready within " + READY + ":\n" + cluster.condition());
        }
    }

    /** Three vote: until then the death of one may leave no majority. */
    private boolean threeVote() {
        return started.keySet().stream()
                .map(cluster::rest)
                .allMatch(rest -> rest.voters().size() == 3 && rest.metric("quorumvip_voters_settling", "") == 0);
    }

    private void awaitSettled() {
        if (!Cluster.await(READY, this::threeVote)) {
            report.trouble("not three members voted within " + READY);
        }
        if (!Cluster.await(READY, watch::allSteady)) {
            report.trouble("not all virtual IPs answered steadily within " + READY);
        }
    }

    private void judge(String what, List<Stretch> stretches, int mostMoves) throws InterruptedException {
        Instant from = stretches.getFirst().from();
        Instant to = stretches.getLast().to();
        List<Seen> all = watch.between(from, to);
        report.say(
                "%s: %s",
                what,
                all.stream()
                        .map(seen -> "%s %s, %d ms"
                                .formatted(
                                        seen.vip(),
                                        seen.holders().stream().map(Node::name).collect(Collectors.joining(" ")),
                                        seen.lost(from, to).toMillis()))
                        .collect(Collectors.joining("; ")));
        boolean quiet = stretches.stream().allMatch(stretch -> stretch.waits() < BUSY);
        for (Seen seen : all) {
            seen.doubleAnswers()
                    .forEach(found -> report.trouble("two nodes answered for " + seen.vip() + ": " + found));
            if (seen.moves() > mostMoves) {
                slow(seen.vip() + " moved " + seen.moves() + " times", quiet);
            }
            for (Stretch stretch : stretches) {
                Duration lost = seen.lost(stretch.from(), stretch.to());
                if (mostMoves == MOST_MOVES && lost.compareTo(MOST_LOST) > 0) {
                    slow(
                            "%s was away for %d ms while %s, from %s, with processes waiting for a processor %.0f %% of the time"
                                    .formatted(
                                            seen.vip(),
                                            lost.toMillis(),
                                            stretch.what(),
                                            stretch.from(),
                                            stretch.waits() * 100),
                            stretch.waits() < BUSY);
                }
            }
        }
        started.keySet().stream()
                .filter(node -> !cluster.runs(node))
                .forEach(node -> report.trouble("the agent on " + node + " ended by itself; see " + cluster.log(node)));
    }

    private void slow(String what, boolean quiet) {
        if (strict && quiet) {
            report.trouble(what);
        } else {
            report.say("%s", what);
        }
    }
}
