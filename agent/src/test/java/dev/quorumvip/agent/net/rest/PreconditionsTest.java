package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.SessionState;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class PreconditionsTest {
    private static final String WEB = "/v1/vips/web";
    private static final String FIRST = "{\"address\":\"10.0.0.5/24\"}";
    private static final String SECOND = "{\"address\":\"10.0.0.6/24\"}";

    private final RunningServer server = new RunningServer();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private int status(String method, String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + server.hostPort() + path))
                .method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    @Test
    void aChangeAppliesOnlyToTheRevisionThatWasRead() throws Exception {
        assertThat(status("PUT", WEB, FIRST, "If-Match", "*")).isEqualTo(412);
        assertThat(status("PUT", WEB, FIRST, "If-None-Match", "*")).isEqualTo(202);
        assertThat(status("PUT", WEB, SECOND, "If-None-Match", "*")).isEqualTo(412);
        String tag = server.get(WEB).headers().firstValue("ETag").orElseThrow();
        assertThat(tag).isEqualTo("\"1\"");

        assertThat(status("PUT", WEB, SECOND, "If-Match", "W/" + tag)).isEqualTo(412);
        assertThat(status("PUT", WEB, SECOND, "If-Match", "\"other\", " + tag)).isEqualTo(202);
        assertThat(status("PUT", WEB, FIRST, "If-Match", tag)).isEqualTo(412);
        assertThat(status("DELETE", WEB, "", "If-Match", tag)).isEqualTo(412);
        assertThat(status("POST", "/v1/apply", "{\"delete\":[\"web\"],\"ifRevisions\":{\"web\":1}}"))
                .isEqualTo(412);
        assertThat(status("DELETE", WEB, "", "If-Match", "2")).isEqualTo(202);
    }

    @Test
    void aConditionThatCannotBeCheckedIsRefused() throws Exception {
        for (String tag : List.of("seven", "\"7", "\"7\",", "0")) {
            assertThat(status("PUT", WEB, FIRST, "If-Match", tag)).as(tag).isEqualTo(400);
        }
        assertThat(status("PUT", WEB, FIRST, "If-None-Match", "\"7\"")).isEqualTo(400);
        assertThat(status("PUT", WEB, FIRST, "If-None-Match", "*", "If-Match", "*"))
                .isEqualTo(400);
        assertThat(status("PUT", "/vip", "{\"vip\":\"10.0.0.5/24\"}", "If-Match", "*"))
                .isEqualTo(400);
        assertThat(status("POST", "/v1/members/11/drain", "", "If-Match", "*")).isEqualTo(400);
        for (String revisions : List.of("[]", "{\"web\":-1}", "{\"web\":1.5}", "{\"web\":\"1\"}", "{\"Web\":1}")) {
            assertThat(status(
                            "POST", "/v1/apply", "{\"set\":{\"web\":" + FIRST + "},\"ifRevisions\":" + revisions + "}"))
                    .as(revisions)
                    .isEqualTo(400);
        }
        assertThat(server.plane.specs).isEmpty();
        assertThat(server.plane.asked).isEmpty();
    }

    @Test
    void labelsMayBeExpectedToBeNone() throws Exception {
        server.put("/v1/members/11/labels", "{\"labels\":{\"zone\":\"a\"},\"ifLabels\":{}}");

        assertThat(server.plane.asked).containsExactly("label node-1 {zone=a} if {}");
    }

    @Test
    void aNodeThatKnowsNoSessionDoesNotDenyAMember() throws Exception {
        server.plane.members.removeIf(member -> member.session() != SessionState.UNKNOWN);

        assertThat(server.get("/v1/members/node-1").statusCode()).isEqualTo(503);
        assertThat(server.get("/v1/members/node-3").statusCode()).isEqualTo(200);
    }
}
