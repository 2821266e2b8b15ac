package dev.quorumvip.bench.failover;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Work that other programs do on healthy nodes. */
enum Load {
    /** The node loads nftables rules like kube-proxy's. */
    FIREWALL_OF_ONE,
    /** All nodes do so at once. */
    FIREWALL_OF_ALL,
    /** Other Pods use all the CPU time that they asked for, and the contender's processes have the weight of a CPU request. */
    CPU;

    private static final int SERVICES = 3_000;
    private static final int ENDPOINTS = 3;
    private static final Duration LOADED = Duration.ofMinutes(2);

    /** For each nft on a core. By then it has parsed its file, and the kernel works on the transaction. */
    private static final Duration IN_THE_KERNEL = Duration.ofSeconds(1);

    private static final Duration CPU_LASTS = Duration.ofSeconds(20);

    /** Returns when the load has ended, and runs {@code meanwhile} while the rules load. */
    void run(Stage stage, Node node, Runnable meanwhile) throws InterruptedException {
        List<Node> all = stage.standing().services().network().nodes();
        try {
            switch (this) {
                case FIREWALL_OF_ONE -> loadRules(List.of(node), stage.directory(), meanwhile);
                case FIREWALL_OF_ALL -> loadRules(all, stage.directory(), meanwhile);
                case CPU -> CpuShares.compete(stage, node, CPU_LASTS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes what {@link #run} has left. */
    void end(Stage stage) {
        if (this != CPU) {
            for (Node node : stage.standing().services().network().nodes()) {
                Programs.run(node.namespace().inside(List.of("nft", "add table ip proxy; delete table ip proxy")));
            }
        }
    }

    /**
     * A kernel without preemption keeps the core for seconds while it commits such rules. A real machine loses one core that way.
     * So all nodes load on the same core, or they could stop the whole segment. The probes keep off that core.
     */
    private static void loadRules(List<Node> nodes, Path directory, Runnable meanwhile)
            throws IOException, InterruptedException {
        Path rules = Files.writeString(directory.resolve("services.nft"), rules());
        Path log = directory.resolve("services.log");
        List<Process> loading = new ArrayList<>();
        BitSet cores = Threads.ownCores();
        int last = cores.length() - 1;
        List<String> command = List.of("taskset", "-c", String.valueOf(last), "nft", "-f", rules.toString());
        try {
            Threads.runOn(cores.cardinality() > 1 ? cores.get(0, last) : cores);
            for (Node node : nodes) {
                loading.add(node.namespace().start(command, log));
            }
            Thread.sleep(IN_THE_KERNEL.multipliedBy(nodes.size()));
            boolean loaded = loading.stream().noneMatch(Process::isAlive);
            meanwhile.run();
            for (Process nft : loading) {
                if (Programs.awaitEnd(nft, LOADED).orElse(-1) != 0) {
                    throw new IllegalStateException("nft did not load the rules: " + Files.readString(log));
                }
            }
            if (loaded) {
                throw new IllegalStateException("this machine loads the rules too quickly for a measurement");
            }
        } finally {
            loading.forEach(Process::destroyForcibly);
            Threads.runOn(cores);
        }
    }

    /** One chain for each Service and each endpoint, and a map that leads to them. */
    private static String rules() {
        StringBuilder chains = new StringBuilder();
        List<String> services = new ArrayList<>();
        for (int service = 0; service < SERVICES; service++) {
            String host = service / 250 + "." + (service % 250 + 1);
            List<String> endpoints = new ArrayList<>();
            for (int endpoint = 0; endpoint < ENDPOINTS; endpoint++) {
                String chain = "endpoint_%d_%d".formatted(service, endpoint);
                chains.append("chain %s { meta l4proto tcp dnat to 198.19.%s:%d; }\n"
                        .formatted(chain, host, 8080 + endpoint));
                endpoints.add(endpoint + " : goto " + chain);
            }
            chains.append("chain service_%d { numgen random mod %d vmap { %s }; }\n"
                    .formatted(service, ENDPOINTS, String.join(", ", endpoints)));
            services.add("198.18.%s : goto service_%d".formatted(host, service));
        }
        return """
                table ip proxy {
                %s
                map services { type ipv4_addr : verdict; elements = { %s }; }
                chain prerouting { type nat hook prerouting priority -100; ip daddr vmap @services; }
                }
                """.formatted(chains, String.join(", ", services));
    }
}
