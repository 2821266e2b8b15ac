package dev.quorumvip.bench.footprint;

import java.util.List;

/**
 * What was measured of one variant.
 *
 * @param privateMebibytes of each agent, after a while of idling
 * @param residentMegabytes of each agent, after a while of idling
 * @param processorPercent of a core, of each agent, idle
 * @param besideDeadPercent the same of two agents while the third is dead
 * @param firstSeconds the CPU time of each agent in its first 30 s
 * @param startMillis from the start of the process until it said that it is ready, of one agent again and again
 * @param statusMillis of the command {@code quorumvip status}, from its start to its exit
 * @param versionMillis the same of {@code quorumvip --version}
 * @param stopMillis each time that a JVM stopped all its threads, starts included
 */
record Footprint(
        Variant variant,
        List<Double> privateMebibytes,
        List<Double> residentMegabytes,
        List<Double> processorPercent,
        List<Double> besideDeadPercent,
        List<Double> firstSeconds,
        List<Double> startMillis,
        List<Double> statusMillis,
        List<Double> versionMillis,
        List<Double> stopMillis) {}
