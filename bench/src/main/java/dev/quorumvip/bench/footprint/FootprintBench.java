package dev.quorumvip.bench.footprint;

import dev.quorumvip.bench.BenchProgram;
import dev.quorumvip.bench.report.MachineFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind {@code bin/bench footprint}. */
@Command(
        name = "bench footprint",
        description = "Memory, idle CPU time, time to start, and the JVM's stops, of an agent in a cluster of three.",
        mixinStandardHelpOptions = true)
public final class FootprintBench extends BenchProgram {
    @Option(
            names = "--variants",
            split = ",",
            paramLabel = "V",
            description = "of the JVM's set-up, side by side: shipped, no-cache, c2, g1, zgc, shenandoah;"
                    + " or release, the previous release as shipped; default: shipped,no-cache")
    private List<String> variants = List.of("shipped", "no-cache");

    @Option(
            names = "--warm",
            description = "seconds before anything is measured; an agent compiles what it needs meanwhile; default:"
                    + " ${DEFAULT-VALUE}")
    private int warm = 120;

    @Option(names = "--seconds", description = "idle, for the CPU time; default: ${DEFAULT-VALUE}")
    private int seconds = 60;

    @Option(
            names = "--commands",
            description = "runs of 'quorumvip status' and of '--version'; default: ${DEFAULT-VALUE}")
    private int commands = 10;

    @Option(
            names = "--starts",
            description = "of an agent; 0 also skips the CPU time with one agent dead; default: ${DEFAULT-VALUE}")
    private int starts = 10;

    @Option(names = "--directory", description = "for data and logs; default: a new one in the temporary directory")
    private @Nullable Path directory;

    /** Runs, and exits. */
    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    /** Runs; answers the exit code. */
    public static int execute(String... arguments) {
        return new CommandLine(new FootprintBench()).execute(arguments);
    }

    @Override
    public Integer call() throws Exception {
        List<Variant> chosen = variants.stream()
                .map(word -> chosen("--variants", word, Variant.values(), Variant::word))
                .distinct()
                .toList();
        if (warm < 0 || starts < 0 || seconds < 1 || commands < 1) {
            throw wrong("--warm and --starts: at least 0; --seconds and --commands: at least 1");
        }
        Path place = directory == null ? Files.createTempDirectory("quorumvip-footprint-") : directory;
        FootprintRun run =
                new FootprintRun(Duration.ofSeconds(warm), Duration.ofSeconds(seconds), commands, starts, System.out);
        List<Footprint> measured = run.of(chosen, place);
        System.out.println();
        System.out.println(MachineFacts.here());
        System.out.println();
        System.out.print(new FootprintTable(measured));
        return 0;
    }
}
