package dev.quorumvip.bench.scale;

import dev.quorumvip.e2e.agent.Cluster;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the VIPs that agents took off unasked, as after an expired lease. It reads their logs. */
final class Interruptions {
    /** An agent writes one line for many VIPs, with their number. */
    private static final Pattern TAKEN_OFF = Pattern.compile("VIP removed(?: vips=\"(\\d+)\")?.* reason=\"(.*)\"");

    private static final String ASKED = "revoked";

    private Interruptions() {}

    /** Since the start of the agents that run now. */
    static int of(Cluster cluster) {
        return cluster.nodes().stream()
                .mapToInt(node -> in(cluster.agent(node).output()))
                .sum();
    }

    static int in(String log) {
        int vips = 0;
        Matcher line = TAKEN_OFF.matcher(log);
        while (line.find()) {
            if (!line.group(2).equals(ASKED)) {
                vips += line.group(1) == null ? 1 : Integer.parseInt(line.group(1));
            }
        }
        return vips;
    }
}
