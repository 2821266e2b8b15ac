package dev.quorumvip.agent.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Checks that a parser gives a value or a typed refusal for any input, in bounded memory. A seed fixes the inputs. */
public final class ParserProperty {
    private static final int INPUTS = 4_000;

    /** Far less than a length field of 24 or 32 bits could ask for. */
    private static final long ALLOCATED_BYTES_MAX = 1 << 20;

    private static final byte[] LIMITS = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Returns whether the input gave a value. It may also refuse by an exception. */
    @FunctionalInterface
    public interface Parser {
        boolean parse(byte[] input) throws Exception;
    }

    private ParserProperty() {}

    /** @param valid the inputs from which the others are derived */
    public static void check(long seed, List<byte[]> valid, Predicate<Exception> isRefusal, Parser parser) {
        for (byte[] input : valid) {
            assertThat(gives(input, isRefusal, parser)).as(hex(input)).isTrue();
        }
        RandomGenerator random = new SplittableRandom(seed);
        int values = 0;
        for (int i = 0; i < INPUTS; i++) {
            byte[] input = valid.get(random.nextInt(valid.size()));
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                input = changed(input, valid.get(random.nextInt(valid.size())), random);
            }
            long before = THREADS.getCurrentThreadAllocatedBytes();
            values += gives(input, isRefusal, parser) ? 1 : 0;
            if (THREADS.getCurrentThreadAllocatedBytes() - before > ALLOCATED_BYTES_MAX) {
                // The first time, classes may have been loaded.
                before = THREADS.getCurrentThreadAllocatedBytes();
                gives(input, isRefusal, parser);
                assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                        .as("bytes allocated for %s", hex(input))
                        .isLessThan(ALLOCATED_BYTES_MAX);
            }
        }
        assertThat(values).as("some inputs give values, and some are refused").isStrictlyBetween(0, INPUTS);
    }

    private static boolean gives(byte[] input, Predicate<Exception> isRefusal, Parser parser) {
        try {
            return parser.parse(input);
        } catch (Exception e) {
            if (!isRefusal.test(e)) {
                throw new AssertionError("no typed refusal for " + hex(input), e);
            }
            return false;
        }
    }

    private static byte[] changed(byte[] input, byte[] other, RandomGenerator random) {
        int from = random.nextInt(input.length + 1);
        int to = Math.min(input.length, from + random.nextInt(1, 9));
        byte[] part = Arrays.copyOfRange(input, from, to);
        switch (random.nextInt(8)) {
            case 0 -> to = input.length; // cut off after the part
            case 1 -> part = new byte[0];
            case 2 -> to = from; // repeated
            case 3 -> {
                part = Arrays.copyOfRange(other, random.nextInt(other.length), other.length);
                to = input.length;
            }
            case 4, 5 -> Arrays.fill(part, LIMITS[random.nextInt(LIMITS.length)]);
            default -> random.nextBytes(part);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(input, 0, from);
        out.writeBytes(part);
        out.write(input, to, input.length - to);
        return out.toByteArray();
    }

    private static String hex(byte[] input) {
        return HexFormat.of().formatHex(input);
    }
}
