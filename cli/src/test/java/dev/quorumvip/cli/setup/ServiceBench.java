package dev.quorumvip.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.net.rest.FakeControlPlane;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.status.Diagnosis;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.MachineMarks;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.cli.CommandBench;
import dev.quorumvip.cli.QuorumVip;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * A machine with the package installed. The commands, the REST server, the configuration files and the data directory are real.
 * The network and the service manager are pretended, and so is the agent, which opens the directory as the real one does.
 */
public final class ServiceBench implements CommandBench {
    public static final String TOKEN = "the-secret-of-the-cluster";

    private static final List<ClusterAddress> OTHERS =
            List.of(ClusterAddress.parse("192.0.2.12:8800"), ClusterAddress.parse("192.0.2.13:8800"));

    /** The first steps: a directory of one of these names makes the write of a file fail, as a crash would end it. */
    private static final List<String> DRAFTS = List.of(
            "etc/.quorumvip.yaml.old.tmp",
            "etc/..unfinished.tmp",
            "etc/.cluster.secret.tmp",
            "etc/.quorumvip.yaml.tmp",
            "data/succession.tmp");

    /** Like a signal, it passes every handler of a command. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    private final Path root;
    private final PretendedMachine machine = new PretendedMachine();
    private final FakeControlPlane plane = new FakeControlPlane();
    private final RunningServer server;
    private final List<String> managed = new ArrayList<>();
    private volatile @Nullable DataDirectory agent;
    private boolean systemd = true;
    private boolean startedByHand;
    private boolean cleared;
    private int stepsLeft = Integer.MAX_VALUE;

    public ServiceBench(Path root) {
        this.root = root;
        this.server = new RunningServer((ControlPlane) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ControlPlane.class}, (proxy, method, arguments) -> {
                    if (agent == null && method.getName().equals("status")) {
                        throw new IllegalStateException("no agent runs");
                    } else if (method.getName().equals("instruct")) {
                        belong(List.of());
                    }
                    try {
                        return method.invoke(plane, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
        machine.answering.addAll(OTHERS);
        machine.missing.add(InetAddress.ofLiteral("192.0.2.99"));
        machine.vips.add(InetAddress.ofLiteral("192.0.2.50"));
        machine.usedPorts.add(22);
        machine.firewalled.add(InetAddress.ofLiteral("203.0.113.1"));
        append("etc/quorumvip.yaml", "# the user's own\ndata-dir: " + root.resolve("data"));
    }

    public ServiceBench append(String file, String line) {
        try {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes this machine the third voter of a running cluster, at 192.0.2.11. */
    public ServiceBench member() {
        return after("join 192.0.2.12 --bind-cluster 192.0.2.11 --token " + TOKEN);
    }

    public ServiceBench after(String line) {
        Result result = attempt(line);
        assertThat(result.succeeded()).as(result.text()).isTrue();
        return this;
    }

    public ServiceBench stopped() {
        DataDirectory open = agent;
        agent = null;
        if (open != null) {
            open.close();
        }
        return this;
    }

    public ServiceBench withoutSystemd() {
        systemd = false;
        return this;
    }

    public ServiceBench startedByHand() {
        startedByHand = true;
        return this;
    }

    public ServiceBench withOneVoterDown() {
        machine.answering.remove(OTHERS.getLast());
        return this;
    }

    public ServiceBench withOtherSecret() {
        plane.mood = FakeControlPlane.Mood.NO_QUORUM;
        plane.told = Optional.of(Diagnosis.of(
                plane.status(),
                List.of(Catalogue.describe(
                        new MachineDiagnostic.OtherSecret(OTHERS.getFirst().ip())))));
        return this;
    }

    /** The cluster address of the running agent, if that is a member. */
    public Optional<String> memberAt() {
        return Optional.ofNullable(agent)
                .filter(open -> open.membership().value().isPresent())
                .flatMap(DataDirectory::lastAddress)
                .map(ClusterAddress::toString);
    }

    public boolean replacesAMember() {
        return Optional.ofNullable(agent).flatMap(DataDirectory::former).isPresent();
    }

    public boolean hasVip(String name) {
        return plane.specs.containsKey(name);
    }

    public Path file(String name) {
        return root.resolve(name);
    }

    @Override
    public Result attempt(String line) {
        List<String> words = List.of(line.replace("ROOT", root.toString()).split(" ", -1));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text) {
            @Override
            public void println(String printed) {
                step();
                super.println(printed);
            }
        };
        int code = QuorumVip.configured(new CommandLine(command(words.getFirst())))
                .setOut(out)
                .setErr(new PrintWriter(text))
                .execute(words.stream().skip(1).toArray(String[]::new));
        return new Result(code == 0, text.toString());
    }

    private Object command(String name) {
        AgentService service = new AgentService(
                root.resolve("etc"), root.resolve("data"), System.getProperty("user.name"), new Manager());
        Endpoint endpoint = Endpoint.http(server.hostPort());
        return switch (name) {
            case "init" -> new InitCommand(service, endpoint, machine);
            case "join" -> new JoinCommand(service, endpoint, machine);
            case "readdress" -> new ReaddressCommand(service, endpoint, machine);
            case "reset" -> new ResetCommand(service::data);
            case "clear" -> new ClearCommand(this::configuration, machine, config -> cleared = true);
            default -> throw new IllegalArgumentException(name);
        };
    }

    public ServiceBench withUsedPort(int port) {
        machine.usedPorts.add(port);
        return this;
    }

    @Override
    public Ending interrupt(String line, int step) throws IOException {
        if (step <= DRAFTS.size()) {
            Path obstacle = root.resolve(DRAFTS.get(step - 1));
            if (Files.isDirectory(obstacle.resolveSibling("."))) {
                Files.createDirectories(obstacle.resolve("in-the-way"));
            }
            boolean succeeded = attempt(line).succeeded();
            if (Files.exists(obstacle)) {
                WholeFile.deleteTree(obstacle);
            }
            return succeeded ? Ending.UNAFFECTED : Ending.INTERRUPTED;
        }
        stepsLeft = step - DRAFTS.size();
        try {
            var unused = attempt(line);
            return Ending.NO_MORE_STEPS;
        } catch (Killed e) {
            return Ending.INTERRUPTED;
        } finally {
            stepsLeft = Integer.MAX_VALUE;
        }
    }

    private void step() {
        if (--stepsLeft == 0) {
            throw new Killed();
        }
    }

    @Override
    public Object state() throws IOException {
        return List.of(
                CommandBench.files(root),
                List.copyOf(managed),
                List.copyOf(plane.asked),
                Map.copyOf(plane.specs),
                cleared);
    }

    private ConfigInspection configuration() {
        return machine.inspect(new ConfigFlags(
                Map.of(), Optional.of(root.resolve("etc/quorumvip.yaml").toString())));
    }

    private void belong(List<ClusterAddress> others) {
        DataDirectory open = Optional.ofNullable(agent).orElseThrow();
        ClusterAddress own = open.lastAddress().orElseThrow();
        List<String> voters = Stream.concat(Stream.of(own), others.stream())
                .map(ClusterAddress::toString)
                .toList();
        open.membership().write(new Membership(new UUID(1, 2), voters, 1, false));
        plane.members.clear();
        for (String voter : voters) {
            int id = 11 + plane.members.size();
            plane.members.add(new MemberStatus(
                    id,
                    "node-" + id,
                    voter,
                    Role.VOTER,
                    Map.of(),
                    List.of(),
                    false,
                    SessionState.OPEN,
                    true,
                    id == 11,
                    null,
                    null));
        }
    }

    private final class Manager implements AgentService.Manager {
        @Override
        public boolean isRunning() {
            return systemd;
        }

        @Override
        public void requireControl(boolean agentRuns) throws IOException {
            if (agentRuns && startedByHand) {
                throw new IOException("the running agent does not belong to the service");
            }
        }

        @Override
        public void start() throws IOException {
            stop();
            ConfigInspection config = configuration();
            ClusterAddress own = config.complete().orElseThrow().bindCluster();
            DataDirectory open = DataDirectory.open(root.resolve("data"), new Random(), InstantSource.system());
            if (open.membership().value().isPresent() && !open.lastAddress().equals(Optional.of(own))) {
                open.close();
                throw new IOException("the data directory belongs to a node at another address");
            }
            open.settleAt(own);
            open.runsOn(MachineMarks.NONE, own);
            agent = open;
            managed.add("start");
            if (!config.peers().isEmpty()) {
                belong(OTHERS);
            }
            step();
        }

        @Override
        public void stop() {
            step();
            managed.add("stop");
            var unused = stopped();
            step();
        }
    }

    @Override
    public void close() {
        var unused = stopped();
        server.close();
    }
}
