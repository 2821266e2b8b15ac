package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.cli.CommandBench;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** A simulated cluster of three voters. Commands and REST requests go to {@code n0}, and each request is a step. */
final class ClusterBench extends AdviceFixture implements CommandBench {
    /** Long enough for every member to notice a fault, or to carry out a change. */
    private static final Duration SETTLE = Duration.ofSeconds(15);

    ClusterBench(Path directory) {
        begin(directory);
        form();
        settle();
    }

    ClusterBench settle() {
        cluster.world.time.pass(SETTLE);
        return this;
    }

    ClusterBench majorityLost() {
        n1.kill();
        n2.kill();
        return settle();
    }

    /** In a cluster of two, one machine votes. A stop of the other one hands the vote to {@code n0}. */
    ClusterBench onlyVoterIsLeft() {
        if (!cluster.state().isVoter(n0.node)) {
            admin.restart(n1);
            settle();
        }
        n1.kill();
        return settle();
    }

    ClusterBench cutOff(Set<SimulatedMachine> fault) {
        fault.add(n0);
        cluster.partition(Set.of(n0));
        return settle();
    }

    /** The kernel accepts connections for them. */
    ClusterBench othersHang() {
        n1.pause(Duration.ofHours(1));
        n2.pause(Duration.ofHours(1));
        return settle();
    }

    /** {@code n1} has recovered the cluster while the others were off, and {@code n0} is back. */
    ClusterBench recoveredElsewhere() {
        n0.kill();
        n2.kill();
        settle();
        admin.type(n1, "quorumvip recover");
        cluster.start(n0);
        return settle();
    }

    /** As {@code quorumvip init} configures the first machine. */
    ClusterBench awaitingInstructions() {
        configure(n0, usual -> new NodeSettings(usual.name(), true, List.of(), List.of(), usual.foundingVips()));
        return this;
    }

    ClusterBench emptied() {
        n0.kill();
        n0.wipe(cluster.world.newNode());
        cluster.start(n0);
        return settle();
    }

    ClusterBench after(String command) {
        run(command);
        return settle();
    }

    /** The number of members in the cluster of {@code n0}, or 0 if it is in none. */
    int members() {
        settle();
        SimulatedNode node = cluster.node(n0).orElseThrow();
        return node.lifecycle().state() == MembershipState.MEMBER
                ? node.controlPlane().status().members().size()
                : 0;
    }

    /** @param line a command without the program's name, or {@code METHOD /PATH [BODY]} */
    @Override
    public Result attempt(String line) throws IOException, InterruptedException {
        String[] words = line.split(" ", 3);
        if (words.length < 2 || !words[1].startsWith("/")) {
            return admin.userOn(n0).attempt("quorumvip " + line);
        }
        String id = n0.disk.membership.map(own -> own.clusterId().toString()).orElse("");
        try (HttpClient client =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            HttpResponse<String> reply = client.send(
                    HttpRequest.newBuilder(
                                    URI.create("http://" + admin.userOn(n0).agent() + words[1]))
                            .header("Content-Type", "application/json")
                            .method(
                                    words[0],
                                    words.length < 3
                                            ? HttpRequest.BodyPublishers.noBody()
                                            : HttpRequest.BodyPublishers.ofString(words[2].replace('\'', '"')
                                                    .replace("OWN", n0.address.toString())
                                                    .replace("CLUSTER", id)))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return new Result(reply.statusCode() / 100 == 2, reply.body());
        }
    }

    /** Each request is two steps: the command is killed after it, or the whole machine restarts. */
    @Override
    public Ending interrupt(String line, int step) throws IOException, InterruptedException {
        AtomicInteger left = new AtomicInteger((step + 1) / 2);
        Thread command = Thread.currentThread();
        admin.afterRequest = () -> {
            if (left.decrementAndGet() == 0) {
                command.interrupt();
            }
        };
        try {
            var unused = attempt(line);
        } finally {
            admin.afterRequest = () -> {};
            Thread.interrupted();
        }
        if (step % 2 == 0) {
            n0.kill();
            cluster.start(n0);
        }
        // A user takes a moment to type the command again.
        cluster.world.time.pass(Duration.ofSeconds(step % 2 == 0 ? 5 : 1));
        return Ending.of(left.get() <= 0);
    }

    @Override
    public Object state() {
        settle();
        return List.of(
                cluster.state().members().values().stream()
                        .map(member -> List.of(member.id(), member.leaving(), member.drained()))
                        .toList(),
                cluster.state().vips().keySet().stream().toList(),
                cluster.world.machines().stream()
                        .map(machine -> List.of(
                                machine.node,
                                machine.runs(),
                                machine.disk.membership.map(Membership::clusterId),
                                machine.disk.recovery,
                                cluster.node(machine)
                                        .map(node -> node.lifecycle().state())))
                        .toList());
    }

    @Override
    public void close() {
        end();
    }
}
