package dev.quorumvip.agent.app.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays the transcripts in {@code src/test/resources/transcripts} and compares what happens with what they say. In each
 * paragraph, lines above {@code ----} say what to do, and those below say what comes of it. With {@code
 * -Dquorumvip.transcripts=write} the lines below are written anew: read the difference before you commit it.
 */
class TranscriptTest {
    private static final String LINE = "----";

    @ParameterizedTest
    @ValueSource(strings = {"failover", "handover", "partition", "voters"})
    void happensAsTranscribed(String name) throws IOException {
        Path file = Path.of("src/test/resources/transcripts", name + ".txt");
        String written = Files.readString(file);
        String played = play(written);
        if ("write".equals(System.getProperty("quorumvip.transcripts"))) {
            Files.writeString(file, played);
        } else {
            assertThat(played).isEqualTo(written);
        }
    }

    private static String play(String transcript) {
        TranscribedCluster cluster = new TranscribedCluster();
        List<String> played = new ArrayList<>();
        for (String paragraph : transcript.strip().split("\n\n", -1)) {
            List<String> lines = paragraph.lines().toList();
            int line = lines.indexOf(LINE);
            if (line < 0) {
                played.add(paragraph);
            } else {
                List<String> all = new ArrayList<>(lines.subList(0, line + 1));
                all.addAll(cluster.run(lines.subList(0, line)));
                played.add(String.join("\n", all));
            }
        }
        return String.join("\n\n", played) + "\n";
    }
}
