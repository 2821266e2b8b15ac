package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.cli.CommandBench;
import dev.quorumvip.cli.ScriptBench;
import dev.quorumvip.cli.setup.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Check first, destroy last: the table of all commands, REST routes and package scripts that stop a member, discard data or found a
 * cluster. Add rows for each new one.
 */
class DestructiveCommandsTest {
    private static final String INIT = "init 192.0.2.5/24 --bind-cluster 192.0.2.11";
    private static final String JOIN = "join 192.0.2.12 --token " + ServiceBench.TOKEN + " --bind-cluster ";
    private static final String MOVE = "readdress 192.0.2.31";
    private static final String RECOVER = "POST /v1/cluster/recovery {'clusterId':'CLUSTER'}";
    private static final String CONFIG = "etc/quorumvip.yaml";
    private static final String VARIABLES = "etc/quorumvip.env";

    /** A command that has more steps than this does not end. */
    private static final int MOST_STEPS = 100;

    private final Path directory;

    DestructiveCommandsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /** A situation on a bench. */
    private record Given<B extends CommandBench>(String name, Function<Path, B> bench) {
        Given<B> and(String more, UnaryOperator<B> change) {
            return new Given<>(name + ", " + more, bench.andThen(change));
        }
    }

    private static final Given<ServiceBench> FRESH = new Given<>("a new machine", ServiceBench::new);
    private static final Given<ServiceBench> MEMBER = new Given<>("a member", root -> new ServiceBench(root).member());
    private static final Given<ServiceBench> STOPPED = MEMBER.and("stopped", ServiceBench::stopped);
    private static final Given<ClusterBench> CLUSTER = new Given<>("three voters", ClusterBench::new);
    private static final Given<ClusterBench> LOST = CLUSTER.and("two lost", ClusterBench::majorityLost);
    private static final Given<ClusterBench> REPLACED =
            CLUSTER.and("recovered on n1", ClusterBench::recoveredElsewhere);
    private static final Given<ClusterBench> UNFORMED = CLUSTER.and(
            "n0 awaits founding", bench -> bench.awaitingInstructions().emptied());
    private static final Given<ScriptBench> PACKAGE = new Given<>("an installed package", ScriptBench::new);

    private static Given<ServiceBench> with(Given<ServiceBench> given, String file, String line) {
        return given.and(line, bench -> bench.append(file, line));
    }

    @TestFactory
    Stream<DynamicTest> setupCommandsRefuseAndChangeNothing() {
        return Stream.of(
                refuses(FRESH, "init 192.0.2/24 --bind-cluster 192.0.2.11", "192.0.2/24"),
                refuses(FRESH, INIT + " --name Not_A_Name", "--name"),
                refuses(FRESH, INIT + " 192.0.2.5/24", "addresses"),
                refuses(FRESH, "init 192.0.2.11/24 --bind-cluster 192.0.2.11", "is the cluster address"),
                refuses(FRESH, "init --bind-cluster 192.0.2.99", "not an address of this machine"),
                refuses(FRESH, "init --bind-cluster 192.0.2.50", "is a virtual IP"),
                refuses(FRESH, "init --bind-cluster 192.0.2.11:22", "could not listen on 192.0.2.11:22"),
                refuses(FRESH.and("REST port in use", bench -> bench.withUsedPort(9900)), INIT, "bind-http"),
                refuses(FRESH.and("no systemd", ServiceBench::withoutSystemd), INIT, "systemd is not running"),
                refuses(with(FRESH, CONFIG, "failover-profile: quick"), INIT, "failover-profile"),
                refuses(with(FRESH, CONFIG, "lables: a=b"), INIT, "lables"),
                refuses(with(FRESH, CONFIG, "join: [192.0.2.12:8800]"), INIT, "names a cluster that is running"),
                refuses(with(FRESH, "etc/cluster.secret", "short"), INIT, "at least 16"),
                refuses(with(FRESH, VARIABLES, "QUORUMVIP_JOIN=192.0.2.77"), INIT, "sets QUORUMVIP_JOIN"),
                refuses(MEMBER, INIT, "already belongs to a cluster"),
                refuses(STOPPED, INIT, "already belongs to a cluster"),
                refuses(FRESH.and("after init", bench -> bench.after(INIT)), INIT, "already belongs to a cluster"),
                refuses(FRESH, "join 192.0.2.12 --bind-cluster 192.0.2.11", "--token"),
                refuses(FRESH, "join 192.0.2.12 --bind-cluster 192.0.2.11 --token short", "at least 16"),
                refuses(FRESH, "join 192.0.2.12 --bind-cluster 192.0.2.11 --token-base64 ?", "not valid Base64"),
                refuses(FRESH, JOIN.replace(".12", ".77") + "192.0.2.11", "cannot connect to 192.0.2.77"),
                refuses(FRESH, JOIN + "192.0.2.99", "not an address of this machine"),
                refuses(FRESH, JOIN + "192.0.2.50", "is a virtual IP"),
                refuses(FRESH, JOIN + "192.0.2.12", "own address"),
                refuses(FRESH, JOIN + "192.0.2.11:22", "could not listen"),
                refuses(FRESH, JOIN + "[2001:db8::11]:8800", "address family"),
                refuses(with(FRESH, CONFIG, "node-name: Not_A_Name"), JOIN + "192.0.2.11", "node-name"),
                refuses(
                        with(FRESH, VARIABLES, "QUORUMVIP_IFACE=eth0"),
                        JOIN + "192.0.2.11 --witness",
                        "QUORUMVIP_IFACE"),
                refuses(MEMBER, JOIN + "192.0.2.11", "already belongs to a cluster"),
                refuses(FRESH, MOVE, "belongs to no cluster"),
                refuses(MEMBER, "readdress 192.0.2.311", "192.0.2.311"),
                refuses(MEMBER, "readdress 192.0.2.11", "same as the current"),
                refuses(MEMBER, "readdress 192.0.2.99", "not an address of this machine"),
                refuses(MEMBER, "readdress 192.0.2.50", "is a virtual IP"),
                refuses(MEMBER, "readdress 192.0.2.31:22", "could not listen"),
                refuses(MEMBER, "readdress 2001:db8::31", "address family"),
                refuses(MEMBER, "readdress 203.0.113.1", "only 0 of the other voters"),
                refuses(
                        MEMBER.and("a voter is down", ServiceBench::withOneVoterDown),
                        MOVE,
                        "only 1 of the other voters"),
                refuses(MEMBER.and("an old secret", ServiceBench::withOtherSecret), MOVE, "another cluster secret"),
                refuses(MEMBER.and("no systemd", ServiceBench::withoutSystemd), MOVE, "systemd is not running"),
                refuses(
                        MEMBER.and("started by hand", ServiceBench::startedByHand),
                        MOVE,
                        "does not belong to the service"),
                refuses(with(MEMBER, CONFIG, "max-voters: 4"), MOVE, "max-voters"),
                refuses(with(MEMBER, CONFIG, "bind-http: 192.0.2.99:9900"), MOVE, "bind-http"),
                refuses(
                        with(MEMBER, VARIABLES, "QUORUMVIP_BIND_CLUSTER=192.0.2.11:8800"),
                        MOVE,
                        "QUORUMVIP_BIND_CLUSTER"),
                refuses(MEMBER, "reset", "is locked by another agent"),
                refuses(FRESH, "reset", "is not the data directory"),
                refuses(
                        with(FRESH, "dpkg/lock", "another program's"),
                        "reset --data-dir ROOT/dpkg",
                        "is not the data directory"),
                refuses(
                        with(with(STOPPED, "data/former/identity", "kept"), "data/membership", "damaged"),
                        "reset",
                        "membership"),
                refuses(MEMBER, "clear", "an agent is running"),
                refuses(
                        FRESH.and("an agent with options", bench -> bench.withUsedPort(8800)),
                        "clear",
                        "port 8800 is in use"));
    }

    @TestFactory
    Stream<DynamicTest> clusterCommandsAndRoutesRefuseAndChangeNothing() {
        Given<ClusterBench> secret = CLUSTER.and("an old secret", bench -> bench.cutOff(bench.cluster.withOtherSecret));
        Given<ClusterBench> moved =
                CLUSTER.and("its address is gone", bench -> bench.cutOff(bench.cluster.withoutAddress));
        Given<ClusterBench> two = CLUSTER.and("one removed", bench -> bench.after("members remove n2"));
        return Stream.of(
                refuses(CLUSTER, "recover --yes", "a majority of the voters answers"),
                refuses(CLUSTER, RECOVER, "a majority of the voters answers"),
                refuses(secret, "recover --yes", "another cluster secret"),
                refuses(secret, RECOVER, "another cluster secret"),
                refuses(moved, "recover --yes", "quorumvip members readdress"),
                refuses(CLUSTER.and("two hang", ClusterBench::othersHang), RECOVER, "accept TCP connections"),
                refuses(REPLACED, "recover --yes", "recovered already"),
                refuses(UNFORMED, "recover --yes", "is in no cluster"),
                refuses(LOST, "recover --rejoin --dry-run", "cannot be used with"),
                refuses(LOST, RECOVER.replace("CLUSTER", "no-uuid"), "clusterId"),
                refuses(
                        LOST,
                        RECOVER.replace("CLUSTER", "00000000-0000-0000-0000-000000000001"),
                        "this node's cluster is"),
                refuses(CLUSTER, "recover --rejoin", "no member has notified"),
                refuses(LOST, "POST /v1/cluster/rejoin", "no member has notified"),
                refuses(
                        REPLACED.and("which is off", ClusterBench::majorityLost),
                        "recover --rejoin",
                        "does not answer"),
                refuses(CLUSTER, "POST /v1/cluster {'initialPeers':['OWN']}", "already belongs"),
                refuses(
                        UNFORMED,
                        "POST /v1/cluster {'initialPeers':['192.0.2.1:8800']}",
                        "not among the initial peers"),
                refuses(UNFORMED, "POST /v1/cluster {'initialPeers':['OWN','[2001:db8::1]:8800']}", "famil"),
                refuses(UNFORMED, "POST /v1/cluster {'join':['OWN']}", "own address"),
                refuses(UNFORMED, "POST /v1/cluster {}", "initialPeers"),
                refuses(CLUSTER, "members remove nobody", "nobody"),
                refuses(CLUSTER, "DELETE /v1/members/nobody", "nobody"),
                refuses(LOST, "members remove n1", "majority"),
                refuses(
                        two.and("and another", bench -> bench.after("members remove n1")),
                        "members remove n0",
                        "last member"),
                refuses(
                        two.and("n1 is off", ClusterBench::onlyVoterIsLeft),
                        "members remove n0",
                        "only member that is running"),
                refuses(CLUSTER, "node drain nobody", "nobody"),
                refuses(CLUSTER, "vip delete nothing", "nothing"),
                refuses(LOST, "DELETE /v1/vips/web", "majority"),
                refuses(CLUSTER, "POST /v1/apply {'delete':['web'],'set':{'bad':{'address':'192.0.2'}}}", "192.0.2"),
                refuses(CLUSTER, "POST /v1/apply {'delete':['web'],'ifRevisions':{'web':999}}", "revision"));
    }

    @TestFactory
    Stream<DynamicTest> packageScriptsRefuseAndChangeNothing() {
        return Stream.of(refuses(
                PACKAGE.and("a checkout in its place", bench -> bench.with("opt/quorumvip/pom.xml")),
                "before-install upgrade",
                "is a checkout"));
    }

    @TestFactory
    Stream<DynamicTest> anInterruptedCommandFinishesWhenItIsRunAgain() {
        Predicate<ServiceBench> joined = bench -> bench.memberAt().orElse("").equals("192.0.2.11:8800");
        Predicate<ServiceBench> moved =
                bench -> bench.memberAt().orElse("").equals("192.0.2.31:8800") && bench.replacesAMember();
        Given<ClusterBench> first = CLUSTER.and("n0 was set up by init", ClusterBench::awaitingInstructions)
                .and("recovered on n1", ClusterBench::recoveredElsewhere);
        String guard = "etc/systemd/system/dnsmasq.service.d/zz-quorumvip.conf";
        Given<ScriptBench> guarded = PACKAGE.and("a guarded unit", bench -> bench.with(guard));
        return Stream.of(
                finishes(FRESH, INIT, joined.and(bench -> bench.hasVip("default"))),
                finishes(FRESH, "init --bind-cluster 192.0.2.11", joined),
                finishes(FRESH, JOIN + "192.0.2.11", joined),
                finishes(MEMBER, MOVE, moved),
                finishes(STOPPED, MOVE, moved),
                finishes(STOPPED, "reset", bench -> !DataDirectory.hasMember(bench.file("data"))),
                finishes(LOST, "recover --yes", bench -> bench.members() == 1 && bench.holder() == bench.n0),
                finishes(REPLACED, "recover --rejoin", bench -> bench.members() == 2),
                finishes(first, "recover --rejoin", bench -> bench.members() == 2),
                finishes(CLUSTER, "members remove n2", bench -> bench.members() == 2, "there is no member named"),
                finishes(
                        PACKAGE,
                        "before-install upgrade && after-install configure",
                        bench -> bench.has("active/quorumvip")),
                finishes(
                        PACKAGE,
                        "before-remove remove",
                        bench -> !bench.has("active/quorumvip") && !bench.has("fence")),
                finishes(guarded, "before-remove remove", bench -> !bench.has(guard)),
                finishes(guarded, "after-remove upgrade", bench -> !bench.has(guard)),
                finishes(
                        guarded.and(
                                "a release with units",
                                bench -> bench.with(
                                        "usr/lib/systemd/system/quorumvip.service", "Wants=quorumvip-units.socket")),
                        "after-remove upgrade",
                        bench -> bench.has(guard)),
                finishes(
                        PACKAGE,
                        "after-remove purge",
                        bench -> Stream.of("var/lib/quorumvip", "etc/quorumvip", "user")
                                .noneMatch(bench::has)));
    }

    private <B extends CommandBench> DynamicTest refuses(Given<B> given, String line, String reason) {
        return dynamicTest(given.name() + ": " + line, () -> {
            try (B bench = given.bench().apply(newDirectory())) {
                Object before = bench.state();

                CommandBench.Result result = bench.attempt(line);

                assertThat(result.succeeded()).as(result.text()).isFalse();
                assertThat(result.text()).contains(reason).doesNotContain("Exception");
                assertThat(bench.state()).isEqualTo(before);
            }
        });
    }

    private <B extends CommandBench> DynamicTest finishes(Given<B> given, String line, Predicate<B> done) {
        return finishes(given, line, done, null);
    }

    /** @param nothingLeft the error of a second run that finds the work done, and cannot tell that from a mistyped name */
    private <B extends CommandBench> DynamicTest finishes(
            Given<B> given, String line, Predicate<B> done, @Nullable String nothingLeft) {
        return dynamicTest(given.name() + ": " + line, () -> {
            for (int step = 1; step <= MOST_STEPS; step++) {
                try (B bench = given.bench().apply(newDirectory())) {
                    CommandBench.Ending first = bench.interrupt(line, step);
                    if (first == CommandBench.Ending.INTERRUPTED) {
                        CommandBench.Result again = bench.attempt(line);
                        assertThat(again.succeeded()
                                        || (nothingLeft != null && again.text().contains(nothingLeft)))
                                .as("after step %d: %s", step, again.text())
                                .isTrue();
                    }
                    assertThat(done.test(bench))
                            .as("finished after step %d", step)
                            .isTrue();
                    if (first == CommandBench.Ending.NO_MORE_STEPS) {
                        assertThat(step).as("steps").isGreaterThan(1);
                        return;
                    }
                }
            }
            throw new AssertionError("the command has more than " + MOST_STEPS + " steps");
        });
    }

    private Path newDirectory() throws IOException {
        return Files.createTempDirectory(directory, "bench");
    }
}
