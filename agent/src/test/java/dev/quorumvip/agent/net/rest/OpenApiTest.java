package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.quorumvip.agent.net.rest.FakeControlPlane.Mood;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code openapi.json} is what the routes and records declare, and the server answers as it says. To regenerate the file, pass
 * {@code -Dquorumvip.openapi=write}.
 */
class OpenApiTest {
    private static final Path FILE = Path.of("src/main/resources/dev/quorumvip/agent/net/rest/openapi.json");
    private static final String GENERATED = generated();
    private static final JsonNode DOCUMENT = ApiSchemas.json(GENERATED);
    private static final JsonNode SCHEMAS = DOCUMENT.at("/components/schemas");

    @Test
    void theServedFileIsUpToDate() throws IOException {
        if ("write".equals(System.getProperty("quorumvip.openapi"))) {
            Files.writeString(FILE, GENERATED);
        }

        assertThat(FILE)
                .as("to regenerate the file, run this test with -Dquorumvip.openapi=write")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(GENERATED);
    }

    @Test
    void describesEveryParameterOfAPath() {
        DOCUMENT.get("paths").properties().forEach(path -> {
            List<String> inTemplate = Stream.of(path.getKey().split("/", -1))
                    .filter(segment -> segment.startsWith("{"))
                    .map(segment -> segment.substring(1, segment.length() - 1))
                    .toList();
            List<String> described = new ArrayList<>();
            path.getValue()
                    .path("parameters")
                    .forEach(p -> described.add(p.get("name").asText()));

            assertThat(described).as(path.getKey()).isEqualTo(inTemplate);
        });
    }

    @Test
    void hasADescribedSchemaForEveryTypeOfTheApi() {
        List<String> types = new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(NodeStatus.class.getPackageName())
                        .stream()
                        .<Class<?>>map(JavaClass::reflect)
                        .filter(type -> (type.isRecord() || type.isEnum()) && !Modifier.isPrivate(type.getModifiers()))
                        // Answers have it as a string, so that later releases can add values.
                        .filter(type -> type != Obstacle.class)
                        // Requests and answers have addresses as strings.
                        .filter(type -> type != Cidr.class)
                        .map(ApiSchemas::name)
                        .toList();

        assertThat(types)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(
                                SCHEMAS.path(name).path("description").asText())
                        .as(name)
                        .isNotBlank());
    }

    @Test
    void everyAnswerIsAsDescribed() throws Exception {
        try (RunningServer server = new RunningServer()) {
            FakeControlPlane plane = server.plane;
            validated("get", "/vip", server.get("/vip"));
            validated("put", "/vip", server.put("/vip", "{\"vip\":\"10.0.0.5/24\"}"));
            validated(
                    "put",
                    "/v1/vips/{name}",
                    server.put("/v1/vips/web", "{\"address\":\"10.0.0.6/24\",\"interface\":\"eth0\"}"));
            for (Mood mood : List.of(Mood.WELL, Mood.NO_QUORUM)) {
                plane.mood = mood;
                plane.followsLog = mood == Mood.WELL;
                plane.moved(1, "web", "by hand");
                validated("get", "/v1/events", server.get("/v1/events?follow=false"));
                validated("get", "/v1/events", server.get("/v1/events?since=yesterday"));
                for (String path : List.of("/status", "/vip", "/v1/status", "/v1/vips", "/v1/health", "/v1/members")) {
                    validated("get", path, server.get(path));
                }
                validated("get", "/v1/vips/{name}", server.get("/v1/vips/web"));
                validated("get", "/v1/members/{id}", server.get("/v1/members/13"));
            }
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/web", "{\"address\":\"10.0.0.6/24\"}"));
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/web", "{}"));
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/Web", "{\"paused\":1}"));
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/web", " ".repeat(70_000)));
            validated("delete", "/v1/members/{id}", server.delete("/v1/members/13"));
            plane.mood = Mood.WELL;
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/db", "{\"address\":\"10.0.0.6/24\"}"));
            validated("delete", "/v1/vips/{name}", server.delete("/v1/vips/none"));
            validated("delete", "/v1/vips/{name}", server.delete("/v1/vips/web"));
            validated("delete", "/vip", server.delete("/vip"));
            String owned = "{\"address\":\"10.0.0.9/24\",\"owner\":\"uid\",\"ownerGeneration\":3}";
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/own", owned));
            validated("get", "/v1/vips/{name}", server.get("/v1/vips/own"));
            validated("put", "/v1/vips/{name}", server.put("/v1/vips/own", "{\"address\":\"10.0.0.9/24\"}"));
            validated("delete", "/v1/vips/{name}", server.delete("/v1/vips/own"));
            validated("delete", "/v1/vips/{name}", server.delete("/v1/vips/own?takeOver=maybe"));
            validated("delete", "/v1/vips/{name}", server.delete("/v1/vips/own?owner=uid"));
            String path = "/v1/members/{id}/labels";
            validated("put", path, server.put("/v1/members/11/labels", "{\"labels\":{\"zone\":\"a\"}}"));
            validated("put", path, server.put("/v1/members/11/labels", "{\"labels\":{\"zone\":7}}"));
            validated("put", path, server.put("/v1/members/99/labels", "{\"labels\":{}}"));
            validated("post", "/v1/cluster", server.post("/v1/cluster", "{\"initialPeers\":[\"10.0.0.1:8800\"]}"));
            validated("post", "/v1/cluster", server.post("/v1/cluster", "{\"join\":[\"10.0.0.1:8800\"]}"));
            validated("post", "/v1/cluster", server.post("/v1/cluster", "{}"));
            validated("delete", "/v1/members/{id}", server.delete("/v1/members/13"));
            for (boolean well : new boolean[] {true, false}) {
                plane.live = well;
                plane.readiness = well ? Readiness.yes() : Readiness.no(List.of("no quorum"));
                validated("get", "/livez", server.get("/livez"));
                validated("get", "/readyz", server.get("/readyz"));
            }
            String expedite = "/v1/vips/{name}/checks/{check}/expedite";
            validated("post", expedite, server.post("/v1/vips/web/checks/primary/expedite", ""));
            validated("post", expedite, server.post("/v1/vips/web/checks/none/expedite", ""));
            validated("get", "/holder/{name}", server.get("/holder/here"));
            validated("get", "/holder/{name}", server.get("/holder/elsewhere"));
            validated("get", "/openapi.json", server.get("/openapi.json"));
            plane.mood = Mood.FAULTY;
            validated("get", "/v1/status", server.get("/v1/status"));
        }
    }

    @Test
    void everyEventOfAStreamIsAsDescribed() throws Exception {
        try (RunningServer server = new RunningServer();
                EventReader reader = EventReader.open(server, "/v1/events")) {
            server.plane.moved(1, "web", "by hand");
            server.plane.events.restored(5);
            JsonSchema schemas = new JsonSchema(DOCUMENT);
            for (int i = 0; i < 2; i++) {
                JsonNode event = Json.mapper().readTree(reader.nextEvent().json());
                assertThat(schemas.violations(SCHEMAS.get("ClusterEvent"), event))
                        .isEmpty();
            }
        }
    }

    @Test
    void theSchemaCheckFindsErrors() throws Exception {
        JsonNode status = Json.mapper().readTree("{\"vip\":7,\"vap\":\"\"}");

        assertThat(new JsonSchema(DOCUMENT).violations(SCHEMAS.get("DqliteVip"), status))
                .containsExactlyInAnyOrder("$.vip: 7 is not \"string\"", "$: vap is not described");
    }

    private static void validated(String method, String template, HttpResponse<String> response) throws IOException {
        String label = method + " " + template + " " + response.statusCode() + " " + response.body();
        JsonNode described =
                DOCUMENT.get("paths").get(template).get(method).get("responses").get("" + response.statusCode());
        assertThat(described).as(label).isNotNull();
        if (described.has("$ref")) {
            described = DOCUMENT.at(described.get("$ref").asText().substring(1));
        }
        String mediaType = response.headers().firstValue("Content-Type").orElseThrow();
        JsonNode content = described.get("content").get(mediaType);
        assertThat(content).as(label).isNotNull();
        JsonNode schema = content.get("schema");
        JsonNode body = Json.mapper().readTree(response.body());
        assertThat(new JsonSchema(DOCUMENT).violations(schema, body)).as(label).isEmpty();
    }

    private static String generated() {
        try {
            return OpenApiDocument.of(
                    RestServer.routes(new FakeControlPlane(), AgentMetrics.newRegistry(), HttpLimits.HEARTBEAT)
                            .operations());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
