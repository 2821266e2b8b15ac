package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case is a process, because shutdown hooks decide the status. */
@Timeout(120)
class StopHookTest {
    @ParameterizedTest
    @CsvSource({"exception, 1", "error, 1", "refusal, 78", "signal, 0", "signal-and-exception, 1"})
    void theExitStatusIsZeroOnlyAfterACleanStop(String event, int status) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        event)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(process.inputReader().readLine()).isEqualTo("running");
            if (event.startsWith("signal")) {
                process.toHandle().destroy();
            }

            assertThat(process.waitFor()).isEqualTo(status);
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            String event = args[0];
            Runnable failing = () -> {
                throw new IllegalStateException("a bug");
            };
            Runnable stop = event.equals("signal-and-exception") ? failing : () -> {};
            System.exit(new StopHook(stop, Runtime.getRuntime()::halt).run(() -> serve(event), failing));
        }

        private static int serve(String event) {
            System.out.println("running");
            return switch (event) {
                case "exception" -> throw new IllegalStateException("a bug");
                case "error" -> throw new UnsatisfiedLinkError("a missing library");
                case "refusal" -> 78;
                default -> new CompletableFuture<Integer>().join();
            };
        }
    }
}
