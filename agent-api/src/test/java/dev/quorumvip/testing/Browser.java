package dev.quorumvip.testing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.api.Json;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A real Chromium without a window, controlled by ChromeDriver (W3C WebDriver). */
public final class Browser implements AutoCloseable {
    private static final Pattern PORT = Pattern.compile("started successfully on port (\\d+)");

    /** These keep it from looking for updates and the like. */
    private static final List<String> ALONE = List.of(
            "--headless=new",
            "--disable-gpu",
            "--no-proxy-server",
            // What DNS rebinding achieves.
            "--host-resolver-rules=MAP foreign.test 127.0.0.1",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage");

    private final Process driver;
    private final HttpClient client = HttpClient.newHttpClient();
    private final String session;

    /** ChromeDriver: {@code $CHROMEDRIVER}, or {@code chromedriver} on the PATH. It finds Chromium itself. */
    public static Optional<Path> driver() {
        String named = System.getenv("CHROMEDRIVER");
        Stream<Path> places = named != null
                ? Stream.of(Path.of(named))
                : Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(directory -> Path.of(directory, "chromedriver"));
        return places.filter(Files::isExecutable).findFirst();
    }

    public Browser(Path program) throws IOException, InterruptedException {
        driver = new ProcessBuilder(program.toString(), "--port=0")
                .redirectErrorStream(true)
                .start();
        String server = "http://127.0.0.1:" + port(driver.inputReader()) + "/session";
        List<String> arguments = new ArrayList<>(ALONE);
        if (System.getProperty("user.name").equals("root")) {
            // It does not start as root otherwise.
            arguments.add("--no-sandbox");
        }
        Map<String, Object> wanted =
                Map.of("goog:chromeOptions", Map.of("args", arguments), "goog:loggingPrefs", Map.of("browser", "ALL"));
        session = server + "/"
                + call("POST", server, Map.of("capabilities", Map.of("alwaysMatch", wanted)))
                        .path("sessionId")
                        .asText();
    }

    private static String port(BufferedReader output) throws IOException {
        StringBuilder said = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher started = PORT.matcher(line);
            if (started.find()) {
                return started.group(1);
            }
            said.append(line).append('\n');
        }
        throw new IOException("chromedriver did not start: " + said);
    }

    public void open(String url) throws IOException, InterruptedException {
        command("url", Map.of("url", url));
    }

    /** Runs a function with this body in the page, and returns its result. */
    public JsonNode run(String script) throws IOException, InterruptedException {
        return command("execute/sync", Map.of("script", script, "args", List.of()));
    }

    /** Waits until an expression is true in the page. */
    public void await(String expression) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!run("return Boolean(" + expression + ")").asBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("never true: " + expression + "; the page says:\n"
                        + run("return document.body.innerText").asText() + "\n" + complaints());
            }
            Thread.sleep(50);
        }
    }

    /** Sets the width of the screen. Less than 600 pixels is a phone. */
    public void width(int pixels) throws IOException, InterruptedException {
        developer(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", pixels, "height", 800, "deviceScaleFactor", 1, "mobile", pixels < 600));
    }

    /** Sets the preferred colour scheme, {@code dark} or {@code light}. */
    public void colours(String scheme) throws IOException, InterruptedException {
        developer(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Errors since the last call, such as refusals by the Content-Security-Policy. */
    public List<String> complaints() throws IOException, InterruptedException {
        List<String> complaints = new ArrayList<>();
        command("se/log", Map.of("type", "browser")).forEach(entry -> {
            if (entry.path("level").asText().equals("SEVERE")) {
                complaints.add(entry.path("message").asText());
            }
        });
        return complaints;
    }

    private void developer(String command, Map<String, Object> parameters) throws IOException, InterruptedException {
        command("goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    private JsonNode command(String name, Map<String, Object> parameters) throws IOException, InterruptedException {
        return call("POST", session + "/" + name, parameters);
    }

    private JsonNode call(String method, String uri, Map<String, Object> body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(uri))
                .timeout(Duration.ofSeconds(60))
                .method(method, BodyPublishers.ofByteArray(Json.bytes(body)))
                .build();
        JsonNode answer = Json.mapper()
                .readTree(client.send(request, BodyHandlers.ofByteArray()).body());
        JsonNode value = answer.path("value");
        if (value.has("error")) {
            throw new IOException(
                    method + " " + uri + ": " + value.path("message").asText());
        }
        return value;
    }

    @Override
    public void close() throws IOException {
        try {
            call("DELETE", session, Map.of());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            client.close();
            driver.destroy();
        }
    }
}
