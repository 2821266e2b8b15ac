package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example provider programs, against scripted answers of their APIs. */
class ProviderExamplesTest {
    private static final Path EXAMPLES = Path.of("..", "packaging", "providers").toAbsolutePath();

    private final Path directory;
    private final HttpServer hetzner;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile String floatingIps = "";

    ProviderExamplesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        hetzner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::list);
        hetzner.start();
        Files.writeString(directory.resolve("settings"), """
                HCLOUD_TOKEN=test
                HCLOUD_SERVER_ID=1
                HCLOUD_ENDPOINT=http://127.0.0.1:%d
                HCLOUD_CACHE_DIR=%s/cache
                ROUTE_TABLES=rtb-1
                NETWORK_INTERFACE=eni-1
                """.formatted(
                        hetzner.getAddress().getPort(), directory));
    }

    @AfterEach
    void close() {
        hetzner.stop(0);
    }

    @Test
    void hetznerNeitherConfirmsNorAssignsABlockedAddress() {
        floatingIps = floatingIp("192.0.2.1", 1, true) + "," + floatingIp("192.0.2.2", 2, true);

        assertThat(run("hetzner-cloud", "check", "192.0.2.1")).isEqualTo(1);
        assertThat(run("hetzner-cloud", "attach", "192.0.2.2")).isNotZero();
        assertThat(requests).containsOnly("GET");
    }

    @Test
    void oneHetznerListingAnswersOneCheckOfEachAddress() {
        floatingIps = floatingIp("192.0.2.1", 1, false) + "," + floatingIp("2001:db8:0:2::/64", 1, false);
        assertThat(run("hetzner-cloud", "check", "192.0.2.1")).isZero();
        assertThat(run("hetzner-cloud", "check", "2001:db8:0:2::5")).isZero();
        assertThat(requests).hasSize(1);

        floatingIps = floatingIp("192.0.2.1", 2, false) + "," + floatingIp("2001:db8:0:2::/64", 2, false);
        assertThat(run("hetzner-cloud", "check", "2001:db8:0:2::5")).isEqualTo(1);
        assertThat(run("hetzner-cloud", "check", "192.0.2.1")).isEqualTo(1);
        assertThat(run("hetzner-cloud", "check", "192.0.2.9")).isEqualTo(2);
    }

    @Test
    void hetznerSaysWithoutARequestThatASubnetMovesAsAWhole() {
        assertThat(run("hetzner-cloud", "check", "2001:db8:0:2::5", "VIP_SHARES_SUBNET=1"))
                .isEqualTo(3);
        assertThat(requests).isEmpty();
    }

    @Test
    void awsDoesNotConfirmABlackHole() throws IOException {
        aws("echo eni-1 blackhole");

        assertThat(run("aws-route", "check", "192.0.2.1")).isEqualTo(1);
    }

    @Test
    void awsStopsAtTheFirstThrottledRequest() throws IOException {
        aws("echo 'An error occurred (RequestLimitExceeded) when calling the ReplaceRoute operation' >&2; exit 254");

        assertThat(run("aws-route", "attach", "192.0.2.1")).isEqualTo(2);
        assertThat(awsCalls()).singleElement().asString().contains("replace-route", "--cli-read-timeout");
        assertThat(run("aws-route", "check", "192.0.2.1")).isEqualTo(2);
    }

    @Test
    void awsWaitsUntilReadsShowTheNewRoute() throws IOException {
        aws("if [ $(wc -l < $0.calls) -lt 3 ]; then echo eni-2 active; else echo eni-1 active; fi");

        assertThat(run("aws-route", "attach", "192.0.2.1")).isZero();
        assertThat(awsCalls())
                .extracting(call -> call.split(" ", -1)[1])
                .containsExactly("replace-route", "describe-route-tables", "describe-route-tables");
    }

    private void aws(String script) throws IOException {
        Path aws = Files.writeString(directory.resolve("aws"), "#!/bin/sh\necho \"$*\" >> $0.calls\n" + script + "\n");
        Files.setPosixFilePermissions(aws, PosixFilePermissions.fromString("rwx------"));
    }

    private List<String> awsCalls() throws IOException {
        return Files.readAllLines(directory.resolve("aws.calls"));
    }

    private int run(String example, String action, String address, String... variables) {
        List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=" + directory + ":/usr/bin:/bin"));
        command.addAll(List.of(variables));
        command.addAll(List.of(
                EXAMPLES.resolve(example).toString(),
                directory.resolve("settings").toString(),
                action,
                "1",
                address));
        return Programs.attempt(command, Duration.ofMinutes(1)).exitCode();
    }

    private static String floatingIp(String ip, int server, boolean blocked) {
        return "{\"id\":1,\"ip\":\"%s\",\"server\":%d,\"blocked\":%b}".formatted(ip, server, blocked);
    }

    private void list(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestMethod());
        byte[] body = ("{\"floating_ips\":[" + floatingIps + "],\"meta\":{\"pagination\":{\"next_page\":null}}}")
                .getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
