package dev.quorumvip.bench.failover;

import dev.quorumvip.bench.contender.Application;
import dev.quorumvip.bench.contender.Contender;
import dev.quorumvip.bench.contender.Standing;
import dev.quorumvip.bench.watch.Eyes;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A segment of its own with a contender at work on it, watched. */
public final class Stage implements AutoCloseable {
    private static final int NODES = 3;
    private static final Duration SETTLED = Duration.ofSeconds(45);

    /** A node that was away has then caught up with the log, so that one fault is measured and not two. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** A holder that leads is unusual, and does not last: leadership is moved away from it. */
    private static final Duration LEADERSHIP_MOVED = Duration.ofSeconds(10);

    /** Moving VIPs to arrange the roles can itself cause a leadership transfer, and then has to be repeated. */
    private static final int ARRANGING_ATTEMPTS = 3;

    private final Standing standing;
    private final Eyes eyes;
    private final Path directory;
    private final Application application;
    private boolean applicationRuns;
    private boolean spoilt;
    private boolean keepsLogs;

    private Stage(Standing standing, Eyes eyes, Path directory) {
        this.standing = standing;
        this.eyes = eyes;
        this.directory = directory;
        this.application = new Application(directory);
    }

    /**
     * Sets the contender up on a segment of its own.
     *
     * @throws IllegalStateException when it does not come to serve the VIP; nothing is left then
     */
    public static Stage open(Contender contender, Path directory) throws Exception {
        TestNetwork network = TestNetwork.create(NODES);
        try {
            Eyes eyes = Eyes.open(network, Contender.VIP);
            try {
                return new Stage(contender.start(network, directory), eyes, directory);
            } catch (Exception e) {
                eyes.close();
                throw e;
            }
        } catch (Exception e) {
            network.close();
            throw e;
        }
    }

    public Standing standing() {
        return standing;
    }

    public Eyes eyes() {
        return eyes;
    }

    Application application() {
        return application;
    }

    /** Starts the application on all nodes, its client, and the contender's check of it, unless that was done before. */
    void runApplication() throws Exception {
        if (!applicationRuns) {
            applicationRuns = true;
            standing.services().network().nodes().forEach(application::start);
            standing.trackApplication();
            eyes.watch(new InetSocketAddress(Contender.VIP, Application.PORT));
        }
    }

    /**
     * Waits until one node alone serves the VIP, everything runs, and all that has been so for a while.
     *
     * @param holderLeads who is to lead where there is a leader: the holder, or another node
     * @return the holder; empty when it did not come to that in time
     */
    public Optional<Node> awaitSettled(boolean holderLeads) throws InterruptedException {
        if (settledHolder().isEmpty()) {
            return Optional.empty();
        }
        boolean arranged = !standing.isLed();
        for (int attempt = 0; attempt < ARRANGING_ATTEMPTS && !arranged; attempt++) {
            standing.haveHolderLead(holderLeads);
            arranged = Cluster.await(LEADERSHIP_MOVED, () -> {
                Optional<Node> leader = standing.leader();
                return leader.isPresent() && leader.equals(eyes.holder()) == holderLeads;
            });
        }
        Thread.sleep(QUIET);
        return settledHolder();
    }

    private Optional<Node> settledHolder() {
        return Cluster.firstPresent(SETTLED, () -> standing.whole() ? eyes.settledHolder() : Optional.empty());
    }

    /** Something went wrong here: the logs are kept, and nothing more can be measured. */
    public void spoil() {
        spoilt = true;
        keepLogs();
    }

    /** What the contender wrote stays when this is closed. */
    public void keepLogs() {
        keepsLogs = true;
    }

    public boolean isSpoilt() {
        return spoilt;
    }

    public Path directory() {
        return directory;
    }

    @Override
    public void close() throws IOException {
        eyes.close();
        application.close();
        standing.close();
        if (!keepsLogs) {
            Cluster.deleteTree(directory);
        }
    }
}
