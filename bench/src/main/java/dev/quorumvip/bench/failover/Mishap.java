package dev.quorumvip.bench.failover;

import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What is done to a node, and undone after a while. Both are measured. */
enum Mishap {
    /** kill -9 of the holder's process. */
    KILL(Fault.KILL, "started again"),
    /** SIGSTOP of the holder's process. */
    STOP(Fault.PAUSE, "SIGCONT"),
    /** The holder's link lost. */
    LINK_DOWN(Fault.UNPLUG, "link back"),
    /** The holder out of reach of nodes and client, link up. */
    PARTITION(Fault.ISOLATE, "healed"),
    /** The holder out of reach of the nodes alone, link up. */
    CUT_OFF(Fault.SEVER, "healed"),
    /** SIGTERM to the holder's process. */
    TERM(Fault.TERMINATE, "started again"),
    /** kill -9 of the leader, which does not hold the VIP. */
    LEADER_KILL(Fault.KILL, "started again"),
    /** kill -9 of the holder's process, which leads as well. */
    LEADER_HOLDER_KILL(Fault.KILL, "started again"),
    /** The link lost of a holder that leads as well. */
    LEADER_HOLDER_LINK_DOWN(Fault.UNPLUG, "link back"),
    /** kill -9 of the holder's application. The outage is that of a TCP client. */
    APPLICATION_KILL(null, "started again"),
    /** No fault: the holder loads a large ruleset. */
    FIREWALL_BUSY(null, "rules deleted", Load.FIREWALL_OF_ONE),
    /** No fault: all nodes load it. */
    FIREWALL_BUSY_ALL(null, "rules deleted", Load.FIREWALL_OF_ALL),
    /** kill -9 of the holder's process while its node loads it. The successor is unburdened. */
    FIREWALL_BUSY_KILL(Fault.KILL, "started again", Load.FIREWALL_OF_ONE),
    /** The holder's link lost while all nodes load it. */
    FIREWALL_BUSY_LINK_DOWN(Fault.UNPLUG, "link back", Load.FIREWALL_OF_ALL),
    /** No fault: other Pods saturate the CPUs. */
    CPU_BUSY(null, "load ended", Load.CPU);

    /**
     * Those that say who is fastest. The others must be asked for: {@link #CUT_OFF} leaves the holder with its clients, and a
     * holder leads only where no node is without a VIP.
     */
    static final List<Mishap> USUAL = List.of(KILL, STOP, LINK_DOWN, PARTITION, TERM, LEADER_KILL, APPLICATION_KILL);

    /** A neighbour entry that is wrong is found out after 5 s at the latest (delay_first_probe_time), and a probe or two. */
    private static final Duration CLIENTS_HAVE_NOTICED = Duration.ofSeconds(7);

    private static final Duration STARTED = Duration.ofSeconds(3);

    private static final Duration AFTER_LOAD = Duration.ofSeconds(2);

    /** Null if it befalls the application, or is only a load. */
    private final @Nullable Fault fault;

    private final String mendingWords;

    private final @Nullable Load load;

    Mishap(@Nullable Fault fault, String mendingWords) {
        this(fault, mendingWords, null);
    }

    Mishap(@Nullable Fault fault, String mendingWords, @Nullable Load load) {
        this.load = load;
        this.fault = fault;
        this.mendingWords = mendingWords;
    }

    /** As it is written on the command line. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String keys() {
        return Arrays.stream(values()).map(Mishap::key).collect(Collectors.joining(", "));
    }

    /** What is done to the node; not for a mishap that {@link #befallsApplication}, or is only a load. */
    Fault fault() {
        return Objects.requireNonNull(fault);
    }

    void inject(Stage stage, Node node) throws InterruptedException {
        if (load == null) {
            strike(stage, node);
        } else {
            load.run(stage, node, () -> strike(stage, node));
            // An outage that the load has caused ends after it.
            Thread.sleep(AFTER_LOAD);
        }
    }

    private void strike(Stage stage, Node node) {
        if (befallsApplication()) {
            stage.application().kill(node);
        } else if (fault != null) {
            fault.inject(stage.standing().services(), node);
        }
    }

    void mend(Stage stage, Node node) {
        if (load != null) {
            load.end(stage);
        }
        if (befallsApplication()) {
            stage.application().start(node);
        } else if (fault != null) {
            fault.mend(stage.standing().services(), node);
        }
    }

    boolean befallsApplication() {
        return this == APPLICATION_KILL;
    }

    /** How it is undone, in a few words. */
    String mendingWords() {
        return mendingWords;
    }

    /** Whether it befalls the leader, and another node holds the VIP. */
    boolean befallsLeader() {
        return this == LEADER_KILL;
    }

    boolean befallsLeadingHolder() {
        return this == LEADER_HOLDER_KILL || this == LEADER_HOLDER_LINK_DOWN;
    }

    /** How long to watch the clients after the fault is repaired. */
    Duration mendingLookedAt() {
        return switch (this) {
            case LINK_DOWN, PARTITION, CUT_OFF, LEADER_HOLDER_LINK_DOWN, FIREWALL_BUSY_LINK_DOWN ->
                CLIENTS_HAVE_NOTICED;
            case KILL,
                    STOP,
                    TERM,
                    LEADER_KILL,
                    LEADER_HOLDER_KILL,
                    APPLICATION_KILL,
                    FIREWALL_BUSY,
                    FIREWALL_BUSY_ALL,
                    FIREWALL_BUSY_KILL,
                    CPU_BUSY -> STARTED;
        };
    }
}
