package dev.quorumvip.agent.app.warmup;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.agent.serving.fence.KernelFence;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs simulated handovers and failovers when the agent starts. The first time a JVM runs some code, it needs tens of
 * milliseconds to load and compile it, which is more than a real handover may take.
 */
public final class WarmUp {
    /** Logs from this thread describe the simulated warm-up cluster and are dropped. */
    public static final String UNHEARD_THREAD = "rehearsal";

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    /**
     * On a slow processor the decisions of a handover take 46 ms the first time, 10 ms the second, 5 ms the tenth and 2
     * ms after the sixtieth. Each round takes 50 ms.
     */
    private static final int ROUNDS = 20;

    /**
     * Enough calls for the JVM's first compiler to compile the code that talks to the kernel
     * (Tier3InvocationThreshold).
     */
    private static final int WIRE_ROUNDS = 200;

    /**
     * The loopback interface has this index in every network namespace (LOOPBACK_IFINDEX in {@code
     * net/net_namespace.h}).
     */
    private static final int LOOPBACK = 1;

    /** An interface index that does not exist: the kernel counts interfaces from 1 on. */
    private static final int NO_INTERFACE = Integer.MAX_VALUE;

    private static final int GATE_ROUNDS = 40;

    private static final Duration GATE_OPEN = Duration.ofMillis(200);

    private static final Duration LIFETIME = Duration.ofSeconds(1);

    /** From the block for future use (RFC 1112 §4), which no machine sends from. */
    private static final List<InetAddress> NOBODY = List.of(InetAddress.ofLiteral("240.0.0.1"));

    /** From TEST-NET-1 (RFC 5737), which no interface has. */
    private static final InetAddress VIP = InetAddress.ofLiteral("192.0.2.50");

    private WarmUp() {}

    /**
     * Whether this agent warms up, which takes seconds of processor time. Tests that start many agents and measure no
     * times switch it off with {@code -Dquorumvip.warm-up=off} in {@code JAVA_OPTS}.
     */
    public static boolean wanted() {
        return !"off".equals(System.getProperty("quorumvip.warm-up"));
    }

    /** Part of the warm-up that others do. */
    @FunctionalInterface
    public interface Part {
        void run() throws IOException;
    }

    /**
     * Warms up on a separate thread. That takes some seconds of processor time, so begin when the
     * agent is ready. It changes nothing that the agent uses.
     *
     * @param frames warms up what sends announcements
     * @param spare a kernel fence of its own, which it closes; empty if the agent has none
     */
    public static void begin(
            AddressTable addresses, RouteTable routes, Part frames, Optional<KernelFence> spare, MonotonicClock clock) {
        Threads.worker("warm-up").start(() -> {
            try {
                frames.run();
                if (spare.isPresent()) {
                    openAndShut(spare.get(), clock);
                }
                for (int round = 0; round < WIRE_ROUNDS; round++) {
                    touchTheWire(addresses, routes);
                    giveWay();
                }
                unheard(() -> {
                    WarmUpCluster rehearsal = new WarmUpCluster();
                    for (int round = 0; round < ROUNDS; round++) {
                        rehearsal.run();
                    }
                });
            } catch (IOException | IllegalStateException e) {
                boolean agentStops = e instanceof NetlinkException refusal && refusal.errno() == Errno.EBADF;
                if (!agentStops) {
                    LOG.atWarn().addKeyValue("reason", e.getMessage()).log("the first handover will be slower");
                }
            }
        });
    }

    /**
     * Lets other threads go first. A low priority would do that too, but the kernel would then suspend this thread in the middle
     * of Java code, where each garbage collection has to wait for it.
     */
    @SuppressWarnings("ThreadPriorityCheck") // Only speed depends on it.
    static void giveWay() {
        Thread.yield();
    }

    /** Drops the log lines of the simulated cluster. */
    private static void unheard(Runnable work) {
        Thread thread = Thread.currentThread();
        String name = thread.getName();
        thread.setName(UNHEARD_THREAD);
        try {
            work.run();
        } finally {
            thread.setName(name);
        }
    }

    private static void openAndShut(KernelFence spare, MonotonicClock clock) throws IOException {
        try (spare) {
            for (int round = 0; round < GATE_ROUNDS; round++) {
                long deadlineNanos = clock.nanos() + GATE_OPEN.toNanos();
                spare.guard(NOBODY);
                spare.begin(deadlineNanos);
                spare.grant(NOBODY);
                spare.extend(deadlineNanos);
                spare.shut(NOBODY);
                spare.remove(NOBODY);
                giveWay();
            }
        }
    }

    /**
     * Asks the kernel to add an address to an interface that does not exist, and to remove an address that does not
     * exist.
     */
    private static void touchTheWire(AddressTable addresses, RouteTable routes) throws IOException {
        addresses
                .bindAll(List.of(AddressOnLink.single(NO_INTERFACE, VIP)), LIFETIME)
                .forEach((a, why) ->
                        LOG.atTrace().addKeyValue("reason", why.getMessage()).log("as it should be"));
        Optional<IOException> failure =
                addresses.unbindAll(List.of(AddressOnLink.single(LOOPBACK, VIP))).values().stream()
                        .findFirst();
        if (failure.isPresent()) {
            throw failure.get();
        }
        addresses.keepBehindOwn(List.of(AddressOnLink.single(LOOPBACK, VIP)), LIFETIME);
        routes.addAll(List.of(new VipRoute.OnLink(NO_INTERFACE, VIP, Integer.SIZE)))
                .forEach((r, why) ->
                        LOG.atTrace().addKeyValue("reason", why.getMessage()).log("as it should be"));
        routes.nextHop(InetAddress.getLoopbackAddress(), VIP);
    }
}
