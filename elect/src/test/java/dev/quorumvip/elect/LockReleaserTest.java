package dev.quorumvip.elect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ScriptedConsul;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class LockReleaserTest {
    private static final String AGENT = "http://a:8500";

    private final ScriptedConsul script = new ScriptedConsul(AGENT);
    private final LockReleaser releaser = new LockReleaser(
            Openers.client(script), Openers.opener(script, host -> LocalHost.Place.HERE), Duration.ofSeconds(10));

    @Test
    void writesAnEmptyValueIfNoNodeHoldsTheVip() throws Exception {
        scriptRelease("");
        releaser.release("s-1", true);
        assertThat(script.asked.get(1)).contains("?release=s-1").endsWith("&flags=" + ConsulClient.LOCK_FLAGS);
        assertThat(script.asked.get(3)).startsWith("DELETE").endsWith("?cas=8");
    }

    /** After an empty value the next leader would hold the VIP immediately. */
    @Test
    void writesAnotherValueIfAnEarlierLeaderMayStillHoldTheVip() throws Exception {
        scriptRelease("nobody yet");
        releaser.release("s-1", false);
        assertThat(script.asked.get(1)).contains("?release=s-1").endsWith(" nobody yet");
        assertThat(script.asked.get(3)).startsWith("DELETE").endsWith("?cas=8");
    }

    private void scriptRelease(String value) {
        script.at(AGENT, 200, entry("me", "s-1", 7))
                .at(AGENT, 200, "true")
                .at(AGENT, 200, entry(value, "", 8))
                .at(AGENT, 200, "true")
                .at(AGENT, 200, "true");
    }

    private static String entry(String value, String session, long modifyIndex) {
        String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        return "[{\"Flags\":%d,\"Value\":\"%s\",\"Session\":\"%s\",\"ModifyIndex\":%d}]"
                .formatted(ConsulClient.LOCK_FLAGS, encoded, session, modifyIndex);
    }
}
