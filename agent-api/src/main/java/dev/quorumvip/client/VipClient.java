package dev.quorumvip.client;

import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Problem;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;

/**
 * Reads, changes and writes virtual IPs without overwriting what somebody else has changed in between.
 *
 * <p>A write whose virtual IP no longer has the given revision fails with {@link ProblemReason#PRECONDITION_FAILED}, and
 * changes nothing.
 */
public final class VipClient {
    /** The revision of a virtual IP that does not exist. */
    public static final long ABSENT = 0;

    private static final String VIPS = "/v1/vips";
    private static final String APPLY = "/v1/apply";
    private static final int ATTEMPTS = 50;
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

    /** Covers an agent that has just started, or a change of the leader. */
    private static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(2);

    /** Calls to an agent. */
    public interface Attempt<T> {
        T run() throws AgentCallException;
    }

    private final AgentClient agent;

    public VipClient(AgentClient agent) {
        this.agent = agent;
    }

    /** Applies {@code change} to the current definition. It is called again if another change comes first. */
    public Accepted update(String name, UnaryOperator<VipSpec> change) throws AgentCallException {
        return retrying(() -> {
            VipStatus now = current(name);
            return put(name, now.revision(), change.apply(now.spec()), false);
        });
    }

    /** Repeats a read with a conditional write while the condition fails, for some seconds at most. */
    public <T> T retrying(Attempt<T> readAndWrite) throws AgentCallException {
        for (int attempt = 1; ; attempt++) {
            try {
                return readAndWrite.run();
            } catch (AgentCallException e) {
                if (!e.hasReason(ProblemReason.PRECONDITION_FAILED) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            pause();
        }
    }

    /**
     * A virtual IP, as a quorum confirms it.
     *
     * @throws AgentCallException with {@link ProblemReason#NO_QUORUM} if the agent cannot confirm it, and with {@link
     *     ProblemReason#UNKNOWN_NAME} if it does not exist or is being deleted
     */
    public VipStatus current(String name) throws AgentCallException {
        VipStatus vip = confirmed(
                () -> Optional.of(agent.get(path(name), VipStatus.class)).filter(VipStatus::confirmed));
        if (vip.beingDeleted()) {
            throw refusal(404, "Not Found", ProblemReason.UNKNOWN_NAME, "virtual IP '" + name + "' is being deleted");
        }
        return vip;
    }

    /** All virtual IPs, as a quorum confirms them. */
    public List<VipStatus> current() throws AgentCallException {
        return confirmed(() -> {
            VipList list = agent.get(VIPS, VipList.class);
            return Boolean.TRUE.equals(list.confirmed()) ? Optional.of(list.vips()) : Optional.empty();
        });
    }

    /**
     * Replaces a virtual IP that has this revision, or creates one that is {@link #ABSENT}.
     *
     * @param definition a {@link VipSpec}, or anything that has its JSON form
     * @param takeOver whether it may have another owner
     */
    public Accepted put(String name, long revision, Object definition, boolean takeOver) throws AgentCallException {
        String path = path(name) + (takeOver ? "?takeOver=true" : "");
        return agent.read(agent.send("PUT", path, Json.bytes(definition), condition(revision)), Accepted.class);
    }

    /** Deletes a virtual IP without an owner that has this revision. */
    public void delete(String name, long revision) throws AgentCallException {
        agent.send("DELETE", path(name), new byte[0], condition(revision));
    }

    /** Makes all changes or none. */
    public Accepted apply(ApplyRequest request) throws AgentCallException {
        return agent.read(agent.post(APPLY, request), Accepted.class);
    }

    private static Map<String, String> condition(long revision) {
        return revision == ABSENT ? Map.of("If-None-Match", "*") : Map.of("If-Match", "\"" + revision + "\"");
    }

    private static String path(String name) {
        return VIPS + "/" + AgentClient.segment(name);
    }

    /** @param read empty if the answer is not confirmed */
    private <T> T confirmed(Attempt<Optional<T>> read) throws AgentCallException {
        long begun = System.nanoTime();
        while (true) {
            try {
                return read.run()
                        .orElseThrow(
                                () -> refusal(
                                        503,
                                        "Service Unavailable",
                                        ProblemReason.NO_QUORUM,
                                        "the agent's definitions may be outdated, because no majority of the voters confirms them. Try again, or use another member"));
            } catch (AgentCallException e) {
                if (!e.hasReason(ProblemReason.NO_QUORUM) || System.nanoTime() - begun > CONFIRMED_WITHIN.toNanos()) {
                    throw e;
                }
            }
            pause();
        }
    }

    private static AgentCallException refusal(int status, String title, ProblemReason reason, String message) {
        return new AgentCallException(
                Kind.REFUSED,
                message,
                status,
                new Problem("about:blank", title, status, message, message, reason, null, null));
    }

    /** The length is random, so that clients that have collided do not collide again. */
    private static void pause() throws AgentCallException {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextLong(LONGEST_PAUSE.toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AgentCallException(Kind.INTERRUPTED, "interrupted");
        }
    }
}
