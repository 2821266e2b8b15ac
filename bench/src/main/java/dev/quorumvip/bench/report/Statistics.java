package dev.quorumvip.bench.report;

import java.util.Arrays;
import java.util.Collection;
import java.util.Random;
import java.util.stream.IntStream;

/** Order statistics of a sample that is not empty. */
public final class Statistics {
    private static final int RESAMPLES = 10_000;

    /** The same sample is always given the same interval. */
    private static final long SEED = 1;

    private final double[] sorted;

    public Statistics(Collection<? extends Number> sample) {
        if (sample.isEmpty()) {
            throw new IllegalArgumentException("no statistics of an empty sample");
        }
        this.sorted = sample.stream().mapToDouble(Number::doubleValue).sorted().toArray();
    }

    public int count() {
        return sorted.length;
    }

    /** The middle value, or the mean of the two in the middle. */
    public double median() {
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    /** The least value that {@code percent} of the sample do not exceed (nearest rank). */
    public double percentile(int percent) {
        int rank = (int) Math.ceil(percent / 100.0 * sorted.length);
        return sorted[Math.max(0, rank - 1)];
    }

    public double max() {
        return sorted[sorted.length - 1];
    }

    /** Two values between which another lies. */
    public record Interval(double low, double high) {}

    /**
     * Where this median divided by another one lies with 95 % confidence, as far as chance is concerned: the percentile
     * bootstrap (Efron and Tibshirani, An Introduction to the Bootstrap, chapter 13), both samples drawn anew each time.
     */
    public Interval ratioOfMedians(Statistics other) {
        Random random = new Random(SEED);
        Statistics ratios = new Statistics(IntStream.range(0, RESAMPLES)
                .mapToObj(draw ->
                        resampled(random).median() / other.resampled(random).median())
                .toList());
        double[] values = ratios.values();
        return new Interval(values[RESAMPLES / 40], values[RESAMPLES - 1 - RESAMPLES / 40]);
    }

    private Statistics resampled(Random random) {
        return new Statistics(random.ints(sorted.length, 0, sorted.length)
                .mapToObj(i -> sorted[i])
                .toList());
    }

    /** All values in order. */
    public double[] values() {
        return Arrays.copyOf(sorted, sorted.length);
    }
}
