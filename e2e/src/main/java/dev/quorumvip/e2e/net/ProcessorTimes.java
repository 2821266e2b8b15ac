package dev.quorumvip.e2e.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * What all processors of this machine have done since its boot, in ticks: proc_stat(5).
 *
 * @param stolen while the host of this virtual machine ran something else
 */
public record ProcessorTimes(long idle, long stolen, long all) {
    private static final int IDLE = 3;
    private static final int STEAL = 7;

    public static ProcessorTimes now() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/stat"))) {
            return parse(lines.findFirst().orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The columns after steal are part of earlier ones. */
    static ProcessorTimes parse(String line) {
        long[] ticks = Arrays.stream(line.split(" +"))
                .skip(1)
                .limit(STEAL + 1)
                .mapToLong(Long::parseLong)
                .toArray();
        return new ProcessorTimes(
                ticks[IDLE], ticks[STEAL], Arrays.stream(ticks).sum());
    }

    /** 0 to 1. */
    public double idleSince(ProcessorTimes before) {
        return (double) (idle - before.idle) / Math.max(1, all - before.all);
    }

    /** 0 to 1. */
    double stolenSince(ProcessorTimes before) {
        return (double) (stolen - before.stolen) / Math.max(1, all - before.all);
    }
}
