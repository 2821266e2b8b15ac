package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.EventSubscription;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cluster's state from one agent, while that is the watch's source. It follows the agent's events, and reads
 * the VIPs again that they are about.
 *
 * <p>Call the methods only on the watch's loop. They never wait: requests run on virtual threads, which pass their
 * results to the loop.
 */
final class SourceSession implements AutoCloseable {
    /** If more VIPs have changed, it reads the complete state at once. */
    private static final int MAX_SINGLE_READS = 8;

    private static final Duration POLL = Duration.ofSeconds(2);

    /** When to read a VIP again that is about to move. */
    private static final Duration UNSETTLED = Duration.ofMillis(100);

    private static final Duration AGAIN_AFTER_FAILURE = Duration.ofMillis(250);

    /**
     * After each read, it pauses four times as long as that took, so that it uses at most a fifth of the agent's time.
     * With a slow agent, it pauses no longer than {@link #LONGEST_REST}.
     */
    private static final int REST_FACTOR = 4;

    private static final Duration LONGEST_REST = Duration.ofSeconds(1);

    /** The pause before a new stream. An agent that already has too many readers ends a stream immediately. */
    private static final Duration FOLLOW_AGAIN = Duration.ofMillis(250);

    private final long number;
    private final AgentPod agent;
    private final AgentApi api;
    private final Consumer<Signal> loop;
    private final AtomicReference<@Nullable EventSubscription> stream = new AtomicReference<>();
    private final Set<String> wanted = new TreeSet<>();
    private volatile boolean closed;
    private boolean allWanted = true;
    private boolean reading;
    private boolean following;
    private long followAt;
    private long notBefore;
    private long readBegan;
    private long pollAt;

    SourceSession(long number, AgentPod agent, AgentApi api, Consumer<Signal> loop, long now) {
        this.number = number;
        this.agent = agent;
        this.api = api;
        this.loop = loop;
        this.notBefore = now;
        this.pollAt = now;
        this.followAt = now;
    }

    long number() {
        return number;
    }

    AgentPod agent() {
        return agent;
    }

    /** Starts a stream of events, unless there is one or the last one ended a moment ago. */
    void follow(Optional<String> after, long now) {
        if (!following && now - followAt >= 0) {
            following = true;
            AgentCalls.start(
                    "agent-events", () -> followNow(after), why -> loop.accept(new Signal.StreamEnded(number, why)));
        }
    }

    /** The stream has ended, and {@link #follow} may start a new one. */
    void streamEnded(long now) {
        following = false;
        followAt = now + FOLLOW_AGAIN.toNanos();
    }

    void want(ClusterEvent event) {
        String vip = event.vip();
        if (vip == null) {
            allWanted = true;
        } else {
            wanted.add(vip);
        }
    }

    /** A read has succeeded. VIPs that are about to move are read again soon. */
    void done(Map<String, VipStatus> vips, long now) {
        reading = false;
        notBefore = now + Math.clamp((now - readBegan) * REST_FACTOR, 0, LONGEST_REST.toNanos());
        vips.forEach((name, vip) -> {
            if (isUnderWay(vip)) {
                wanted.add(name);
                notBefore = Math.max(notBefore, now + UNSETTLED.toNanos());
            }
        });
    }

    void failed(long now) {
        reading = false;
        allWanted = true;
        notBefore = now + AGAIN_AFTER_FAILURE.toNanos();
    }

    /** Starts to read what has changed, if it is time. */
    void read(long now) {
        if (now - pollAt >= 0) {
            allWanted = true;
        }
        if (reading || now - notBefore < 0 || (!allWanted && wanted.isEmpty())) {
            return;
        }
        reading = true;
        readBegan = now;
        if (allWanted || wanted.size() > MAX_SINGLE_READS) {
            allWanted = false;
            wanted.clear();
            pollAt = now + POLL.toNanos();
            startRead(() -> loop.accept(new Signal.Read(number, api.status())));
        } else {
            Set<String> names = Set.copyOf(wanted);
            wanted.clear();
            startRead(() -> readSome(names));
        }
    }

    /** When to call {@link #read} and {@link #follow} next at the latest. */
    long nextAt() {
        long read = allWanted || !wanted.isEmpty() ? notBefore : Math.max(notBefore, pollAt);
        return Math.min(reading ? Long.MAX_VALUE : read, following ? Long.MAX_VALUE : followAt);
    }

    @Override
    public void close() {
        closed = true;
        EventSubscription open = stream.getAndSet(null);
        if (open != null) {
            open.close();
        }
    }

    private static boolean isUnderWay(VipStatus vip) {
        return switch (vip.state()) {
            case ASSIGNED, RELEASING -> true;
            case HELD ->
                vip.holder() == null
                        || vip.holder().mac() == null
                        || vip.holder().since() == null;
            case UNASSIGNED, UNKNOWN -> false;
        };
    }

    private void startRead(AgentCalls.Call read) {
        AgentCalls.start("agent-read", read, why -> loop.accept(new Signal.ReadFailed(number, why)));
    }

    private void readSome(Set<String> names) throws AgentCallException {
        Map<String, Optional<VipStatus>> read = new HashMap<>();
        for (String name : names) {
            read.put(name, api.vip(name));
        }
        loop.accept(new Signal.ReadSome(number, read));
    }

    private void followNow(Optional<String> after) throws AgentCallException {
        try (EventSubscription events = api.follow(after)) {
            stream.set(events);
            Optional<ClusterEvent> event = closed ? Optional.empty() : events.next();
            while (event.isPresent()) {
                loop.accept(new Signal.Happened(number, event.get()));
                event = events.next();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        loop.accept(new Signal.StreamEnded(number, "the agent closed the stream"));
    }
}
