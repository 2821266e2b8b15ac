package dev.quorumvip.operator.sidecar.staticpod;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.files.StaticPodState;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.operator.sidecar.data.WaitLog;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The jobs of the container {@code membership}. It reads the kubeconfig again when that has stopped working, and leaves its
 * problems in a file from which the agent's status reports them.
 */
public final class MembershipContainer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipContainer.class);

    /** Short, because {@code kubeadm init} waits for the VIP. */
    private static final Duration WITHOUT_ANSWER = Duration.ofSeconds(1);

    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);
    private static final Duration BETWEEN_CORRECTIONS = Duration.ofMinutes(1);

    private final KubeadmFiles kubeadm;
    private final RunDirectory run;
    private final AgentData data;
    private final AgentSwitchboard agents;
    private final Function<String, LocalApiServer> connect;
    private final InstantSource wall;
    private final LongSupplier nanos;
    private final TokenKeeper token;
    private final CredentialKeeper credentials;
    private final WaitLog waiting = new WaitLog(LOG);
    private @Nullable Connection connection;
    private long correctAtNanos;

    private record Connection(LocalApiServer kubernetes, MembershipKeeper members) {}

    /**
     * @param connect connects to the API server at {@code HOST:PORT}, with the kubeconfig as it is then
     * @param rotationStage how long changed credentials may take to reach every agent
     */
    public MembershipContainer(
            KubeadmFiles kubeadm,
            RunDirectory run,
            AgentData data,
            AgentSwitchboard agents,
            Function<String, LocalApiServer> connect,
            Duration rotationStage,
            InstantSource wall,
            LongSupplier nanos) {
        this.kubeadm = kubeadm;
        this.run = run;
        this.data = data;
        this.agents = agents;
        this.connect = connect;
        this.wall = wall;
        this.nanos = nanos;
        this.token = new TokenKeeper(data, nanos);
        this.credentials = new CredentialKeeper(run, data, agents, rotationStage, nanos);
        this.correctAtNanos = nanos.getAsLong();
    }

    /**
     * Does each job once, and returns the delay until the next time.
     *
     * @throws IOException if the container must restart in order to mount its files again
     */
    public Duration step() throws IOException {
        List<String> problems = new ArrayList<>();
        Duration delay;
        try {
            delay = work(problems);
        } catch (KubernetesClientException | IOException e) {
            boolean refused = isRefusal(e);
            problems.addFirst((refused ? "controller-manager.conf does not fit the API server: " : "") + Reason.of(e));
            delay = refused ? AFTER_REFUSAL : WITHOUT_ANSWER;
            if (refused) {
                close();
            }
        }
        report(problems.isEmpty() ? "" : problems.getFirst());
        return delay;
    }

    /** A job that fails adds a problem, and does not hold up the others. */
    private Duration work(List<String> problems) throws IOException {
        Connection open = connection();
        String cluster = open.kubernetes().clusterUid();
        Optional<ControlPlaneTrust> trust = readKey(cluster, problems);
        if (trust.isPresent()) {
            attempt("the credentials", () -> credentials.keep(open.kubernetes().client(), trust.get()), problems);
        }
        attempt("the health check's token", () -> token.keep(open.kubernetes().client()), problems);
        Duration delay = open.members().step();
        open.members().failure().ifPresent(problems::add);
        correctInterface();
        return delay;
    }

    /** Also records that a changed key is of the same cluster, so that the next boot need not ask the API server. */
    private Optional<ControlPlaneTrust> readKey(String cluster, List<String> problems) throws IOException {
        ControlPlaneTrust trust;
        String stamp;
        try {
            trust = kubeadm.trust();
            stamp = kubeadm.stamp(trust);
        } catch (IOException e) {
            problems.add(Reason.of(e));
            return Optional.empty();
        }
        if (!stamp.equals(run.stamp())) {
            if (data.origin()
                    .filter(origin -> !origin.cluster().equals(cluster))
                    .isPresent()) {
                throw new IOException("this machine is now in another Kubernetes cluster: restart the static Pod");
            }
            run.stamp(stamp);
        }
        return Optional.of(trust);
    }

    private void correctInterface() throws IOException {
        if (nanos.getAsLong() - correctAtNanos < 0) {
            return;
        }
        Optional<Address> own = run.addressOfDefaultInterface();
        try {
            if (own.isEmpty() || InterfaceCorrection.apply(agents.to(MembershipKeeper.OWN), own.get())) {
                correctAtNanos = nanos.getAsLong() + BETWEEN_CORRECTIONS.toNanos();
            }
        } catch (AgentCallException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot check the VIP's interface yet");
        }
    }

    private interface Job {
        void run() throws IOException;
    }

    private static void attempt(String what, Job job, List<String> problems) {
        try {
            job.run();
        } catch (KubernetesClientException | IOException e) {
            problems.add("cannot update " + what + ": " + Reason.of(e));
        }
    }

    private Connection connection() throws IOException {
        Connection open = connection;
        if (open == null) {
            LocalApiServer kubernetes = connect.apply(run.apiServer());
            open = new Connection(kubernetes, new MembershipKeeper(kubernetes, agents, run, data, nanos));
            connection = open;
        }
        return open;
    }

    /** Whether either side rejects the other's certificate. */
    private static boolean isRefusal(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof SSLException
                        || (cause instanceof KubernetesClientException answer
                                && answer.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED));
    }

    private void report(String problem) throws IOException {
        if (problem.isEmpty()) {
            waiting.over();
        } else {
            waiting.because(problem);
        }
        Path file = new StaticPodState(data.path()).problem();
        if (Files.exists(file) && Files.readString(file).equals(problem)) {
            Files.setLastModifiedTime(file, FileTime.from(wall.instant()));
        } else {
            data.giveToAgent();
            Files.createDirectories(file.getParent());
            WholeFile.write(file, problem, "rw-r--r--");
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.kubernetes().close();
            connection = null;
        }
    }
}
