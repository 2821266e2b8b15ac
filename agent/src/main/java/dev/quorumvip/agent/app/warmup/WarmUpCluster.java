package dev.quorumvip.agent.app.warmup;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A simulated cluster of three agents, in memory and with a simulated clock, that moves virtual IPs by handover and by
 * failover. Its only purpose is to have that code loaded and compiled before the first real move.
 */
final class WarmUpCluster {
    static final UUID CLUSTER = new UUID(1, 1);

    private static final int AGENTS = 3;

    private static final Duration STEP = Duration.ofMillis(5);

    /** Within this time after a move, all messages about it are sent and all log entries written. */
    private static final Duration AFTERMATH = Duration.ofMillis(700);

    /** Much longer than any step takes. The longest is a failover that has to wait until a lease has expired. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** From TEST-NET-1 (RFC 5737) and the documentation prefix (RFC 3849). */
    private static final Map<String, String> VIPS = Map.of("one", "192.0.2.50/24", "two", "2001:db8::50/64");

    private final WarmUpLog log = new WarmUpLog();
    private final AgentMetrics metrics = new AgentMetrics(AgentMetrics.newRegistry(), "rehearsal");
    private final List<WarmUpAgent> agents = new ArrayList<>();
    private final Queue<Runnable> mail = new ArrayDeque<>();
    private long now;
    private boolean leaderStops;

    WarmUpCluster() {
        for (int number = 1; number <= AGENTS; number++) {
            agents.add(new WarmUpAgent(this, new NodeId(number), ClusterAddress.parse("192.0.2." + number + ":8800")));
        }
        WarmUpAgent founder = agents.getFirst();
        log.append(List.of(new Command.Found(CLUSTER, founder.self(), "1", founder.address())));
        log.consistOf(new TreeMap<>(Map.of(founder.self(), new RaftMember(founder.address(), 1))));
        log.lead(founder.self());
        agents.stream()
                .skip(1)
                .map(agent -> new Command.AddMember(agent.self(), agent.self().toString(), agent.address()))
                .forEach(joining -> log.append(List.of(joining)));
        agents.forEach(WarmUpAgent::start);
        VIPS.forEach((name, address) ->
                log.append(List.of(new Command.SetVip(name, VipDefinition.of(VipAddress.parse(address))))));
        passUntilCalm();
    }

    /**
     * Stops one holder in an orderly way and kills another. The leader is stopped in one round, and killed in the next.
     */
    void run() {
        leaderStops = !leaderStops;
        WarmUpAgent stopping = holder(leaderStops);
        CompletableFuture<Void> done = stopping.stop();
        passUntil(() -> done.isDone() && allAreHeld());
        agents.forEach(WarmUpAgent::status);
        dieAndReturn(stopping);
        dieAndReturn(holder(!leaderStops));
    }

    private void dieAndReturn(WarmUpAgent agent) {
        agent.kill();
        if (log.isLedBy(agent.self())) {
            agents.stream().filter(WarmUpAgent::runs).findFirst().ifPresent(next -> log.lead(next.self()));
        }
        passUntil(this::allAreHeld);
        // The agent must not return before all follow-up work of the move is done.
        long told = now + AFTERMATH.toNanos();
        passUntil(() -> now >= told);
        agent.start();
        passUntilCalm();
    }

    /** Finds a holder, preferably one that leads, or one that does not. All virtual IPs may be on the same node. */
    private WarmUpAgent holder(boolean leading) {
        return agents.stream()
                .filter(agent -> agent.held() > 0)
                .max(Comparator.comparing(agent -> log.isLedBy(agent.self()) == leading))
                .orElseThrow();
    }

    private boolean allAreHeld() {
        return agents.stream().mapToInt(WarmUpAgent::held).sum() == VIPS.size();
    }

    private void passUntilCalm() {
        passUntil(() -> allAreHeld()
                && agents.stream().allMatch(WarmUpAgent::hasLease)
                && log.state().settling().isEmpty()
                && log.state().voters().orElseThrow().members().size() == AGENTS);
    }

    private void passUntil(BooleanSupplier reached) {
        long deadline = now + PATIENCE.toNanos();
        while (!reached.getAsBoolean()) {
            if (now > deadline) {
                throw new IllegalStateException("the rehearsal is stuck at " + log.state());
            }
            now += STEP.toNanos();
            agents.forEach(agent -> agent.turn(inside -> {}));
            for (Runnable arrival = mail.poll(); arrival != null; arrival = mail.poll()) {
                arrival.run();
            }
        }
    }

    // Called by the simulated agents.

    long now() {
        return now;
    }

    WarmUpLog log() {
        return log;
    }

    AgentMetrics metrics() {
        return metrics;
    }

    void send(WarmUpAgent from, ClusterAddress to, Message message) {
        byte[] bytes = MessageCodec.encode(message);
        mail.add(() -> agents.stream()
                .filter(agent -> agent.address().equals(to))
                .forEach(agent -> agent.received(from, decoded(bytes))));
    }

    private static Message decoded(byte[] bytes) {
        try {
            return MessageCodec.decode(bytes);
        } catch (PacketFormatException e) {
            throw new IllegalStateException("what this agent sends it can read", e);
        }
    }
}
