package dev.quorumvip.bench.contender;

import dev.quorumvip.e2e.fault.Services;
import dev.quorumvip.e2e.net.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A contender at work. */
public interface Standing extends AutoCloseable {
    Services services();

    /** Whether every node's part runs, and says, if it can, that it is ready. */
    boolean whole();

    /** The node that leads the others; empty when there is none now. */
    default Optional<Node> leader() {
        return Optional.empty();
    }

    /** Whether its nodes have a leader at all. */
    default boolean isLed() {
        return false;
    }

    /** Sees to it that the VIP's holder leads, or that another node does; which can take some seconds. */
    default void haveHolderLead(boolean wanted) {}

    /** What is beside the nodes and goes away before each mishap; empty when there is nothing, or it stays. */
    default Optional<Companion> companion() {
        return Optional.empty();
    }

    /** From now on keeps the VIP on a node whose {@link Application} runs. */
    default void trackApplication() {
        throw new UnsupportedOperationException("this system tracks no application");
    }

    /**
     * The outage that the system itself reports.
     *
     * @param holder the node to ask
     * @param since moves before this moment do not count
     */
    default Optional<Duration> reportedOutage(Node holder, Instant since) {
        return Optional.empty();
    }

    /** The command with which an administrator asks for the status on this node; empty if there is none. */
    default List<String> statusCommand(Node node) {
        return List.of();
    }

    /** What a person would look at first when something did not come to pass. */
    String condition();

    /** Ends it, and removes its network. */
    @Override
    void close();
}
