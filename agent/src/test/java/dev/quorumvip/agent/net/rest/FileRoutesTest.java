package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FileRoutesTest {
    /** {@code src="page/page.js"} and {@code from './words.js'}. */
    private static final Pattern NEEDED = Pattern.compile("(?:(?:src|href)=\"page/|from '\\./)([^\"']+)");

    private final RunningServer server = new RunningServer();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void servesThePageAndEveryFileThatItUses() throws Exception {
        HttpResponse<String> page = server.get("/");
        Set<String> found = new TreeSet<>();
        Deque<String> toRead = new ArrayDeque<>(Set.of(page.body()));
        while (!toRead.isEmpty()) {
            Matcher needed = NEEDED.matcher(toRead.remove());
            while (needed.find()) {
                if (found.add(needed.group(1))) {
                    HttpResponse<String> file = server.get("/page/" + needed.group(1));
                    assertThat(file.statusCode()).as(needed.group(1)).isEqualTo(200);
                    toRead.add(file.body());
                }
            }
        }

        assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(found).contains("style.css", "page.js", "words.js");
    }

    @Test
    void allowsNoScriptsFromElsewhere() throws Exception {
        assertThat(server.get("/")
                        .headers()
                        .firstValue("Content-Security-Policy")
                        .orElseThrow())
                .startsWith("default-src 'none'; script-src 'self';")
                .doesNotContain("unsafe", "http");
    }

    @Test
    void servesNoOtherFile() throws Exception {
        for (String name :
                new String[] {"openapi.json", "..%2Fopenapi.json", "..%2FRestServer.class", "%2Fetc%2Fpasswd"}) {
            assertThat(server.get("/page/" + name).statusCode()).as(name).isEqualTo(404);
        }
    }
}
