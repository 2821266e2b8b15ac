package dev.quorumvip.agent.net.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.Credentials;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_000})
    void hidesCredentialsAndKeepsTheRestInAResponseOfAnySize(int vips) throws IOException {
        assertThat(new String(Redaction.in(status(vips, "password")).body(), UTF_8))
                .isEqualTo(new String(status(vips, Credentials.HIDDEN).body(), UTF_8));
    }

    @Test
    void clientsThatShareALargeResponseShareItsRedaction() throws IOException {
        Response shared = status(1_000, "password");
        byte[] first = Redaction.in(shared).body();

        assertThat(Redaction.in(shared).body()).isSameAs(first);
    }

    private static Response status(int vips, String secret) {
        String vip = """
        {"name":"ü","revision":9007199254740993,"spec":{"healthChecks":[{"http":{"headers":{"Authorization":"%s"}}}]}}""".formatted(secret);
        String status = """
        {"leader":null,"vips":[%s],"findings":[{"code":"HOOK_FAILED","vips":["a"],"cause":"it failed: %s"}]}""".formatted(String.join(",", Collections.nCopies(vips, vip)), secret);
        return new Response(200, "application/json", Map.of(), status.getBytes(UTF_8));
    }
}
