package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.agent.serving.provider.Provider;
import dev.quorumvip.agent.serving.provider.ProviderAdvertiser;
import dev.quorumvip.agent.serving.provider.ProviderCall;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A provider that attaches IPv4 addresses and whole IPv6 /64s, and each machine's program for it. */
final class SimulatedCloud {
    private static final Duration DEFAULT = Duration.ofSeconds(30);
    private static final Provider PROVIDER = new Provider(List.of("simulated"), DEFAULT, DEFAULT, DEFAULT);
    private static final Duration CALL = Duration.ofMillis(200);

    /** The machines on which every call fails. */
    final Set<SimulatedMachine> broken = new HashSet<>();

    /** Whether the program says that a /64 is attached as a whole. */
    boolean tellsOfSubnets = true;

    /** How often an address was attached to another machine than before. */
    int moves;

    private final VirtualTime time;
    private final Map<String, SimulatedMachine> targets = new HashMap<>();

    SimulatedCloud(VirtualTime time) {
        this.time = time;
    }

    Advertiser.Factory advertiser(SimulatedMachine machine, SimulatedLife life, AgentLoop loop, FindingBoard findings) {
        return (listener, layer2) ->
                new ProviderAdvertiser(PROVIDER, call -> start(call, machine, life), loop, findings, listener);
    }

    /** The machine that gets the address's traffic. */
    Optional<SimulatedMachine> target(InetAddress ip) {
        return Optional.ofNullable(targets.get(unit(ip)));
    }

    private CompletableFuture<Ended> start(ProviderCall call, SimulatedMachine machine, SimulatedLife life) {
        CompletableFuture<Ended> result = new CompletableFuture<>();
        time.after(
                CALL,
                () -> machine.run(life, () -> {
                    if (!result.isCancelled()) {
                        result.complete(new Ended(OptionalInt.of(status(call, machine)), "simulated"));
                    }
                }));
        return result;
    }

    private int status(ProviderCall call, SimulatedMachine machine) {
        if (call.sharesSubnet() && tellsOfSubnets) {
            return 3;
        } else if (broken.contains(machine)) {
            return 2;
        }
        return switch (call.action()) {
            case ATTACH -> {
                call.ips().forEach(ip -> moves += targets.put(unit(ip), machine) == machine ? 0 : 1);
                yield 0;
            }
            case CHECK -> call.ips().stream().allMatch(ip -> targets.get(unit(ip)) == machine) ? 0 : 1;
            case DETACH -> 0;
        };
    }

    private static String unit(InetAddress ip) {
        return HexFormat.of().formatHex(Arrays.copyOf(ip.getAddress(), Long.BYTES));
    }
}
