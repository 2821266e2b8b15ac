package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.RunName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example provider for AWS, with the real {@code aws} command and moto, in a namespace that has only loopback. */
@Tag("thorough")
class AwsRouteExampleIT {
    private static final Path EXAMPLE =
            Path.of("..", "packaging", "providers", "aws-route").toAbsolutePath();
    private static final String TOOLS = System.getenv().getOrDefault("AWS_TOOLS", "");
    private static final String ENDPOINT = "http://127.0.0.1:5000";
    private static final String VIP = "192.0.2.5";
    private static final String VIP6 = "2001:db8::5";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final NetworkNamespace namespace = new NetworkNamespace(RunName.ofThisThread() + "aws");
    private final Path directory;

    AwsRouteExampleIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void routesTheAddressesToTheLastInstanceThatAttached() throws Exception {
        if (TOOLS.isEmpty()) {
            System.out.println("SKIPPED: the AWS example needs AWS_TOOLS=$(bin/lib/aws-asset)");
        }
        assumeTrue(!TOOLS.isEmpty(), "AWS_TOOLS does not name a directory with aws and moto_server");
        NetworkNamespace.create(namespace.name());
        try {
            Path log = directory.resolve("moto.log");
            namespace.start(isolated("moto_server", "-H", "127.0.0.1", "-p", "5000"), log);
            assertThat(Cluster.await(
                            LIMIT, () -> Cluster.lastLines(log).toString().contains("Running on")))
                    .as("moto listens: %s", Cluster.lastLines(log))
                    .isTrue();
            String vpc = create("CreateVpc&CidrBlock=10.0.0.0/16", "vpcId");
            String subnet = create("CreateSubnet&CidrBlock=10.0.1.0/24&VpcId=" + vpc, "subnetId");
            String table = create("CreateRouteTable&VpcId=" + vpc, "routeTableId");
            String second = create("CreateNetworkInterface&SubnetId=" + subnet, "networkInterfaceId");
            Path a = settings(table, create("CreateNetworkInterface&SubnetId=" + subnet, "networkInterfaceId"));
            Path b = settings(table, second);

            expect(1, a, "check", VIP);
            expect(0, a, "attach", VIP, VIP6);
            expect(0, a, "check", VIP, VIP6);
            expect(0, b, "attach", VIP);
            expect(0, a, "detach", VIP);
            expect(0, b, "check", VIP);
            assertThat(expect(1, a, "check", VIP)).contains("routes 192.0.2.5/32 to " + second);
            assertThat(expect(2, settings("rtb-0123", "eni-0123"), "check", VIP))
                    .contains("InvalidRouteTableID.NotFound");
        } finally {
            namespace.delete();
        }
    }

    /** By curl, because each start of the aws command takes a second. */
    private String create(String request, String idElement) {
        List<String> curl = isolated(
                "curl",
                "--silent",
                "--header",
                "Authorization: AWS4-HMAC-SHA256 Credential=testing/20250101/us-east-1/ec2/aws4_request",
                "--data",
                "Version=2016-11-15&Action=" + request,
                ENDPOINT);
        // At the first request moto loads its models, which takes long.
        String answer = namespace.attempt(curl, LIMIT).output();
        assertThat(answer).contains("<" + idElement + ">");
        return answer.split("</?" + idElement + ">", -1)[1];
    }

    private Path settings(String table, String networkInterface) throws IOException {
        return Files.writeString(directory.resolve(networkInterface), """
                AWS_DEFAULT_REGION=us-east-1
                AWS_ENDPOINT_URL=%s
                ROUTE_TABLES=%s
                NETWORK_INTERFACE=%s
                """.formatted(ENDPOINT, table, networkInterface));
    }

    private String expect(int status, Path settings, String action, String... addresses) {
        List<String> command = isolated(EXAMPLE.toString(), settings.toString(), action, "1");
        command.addAll(List.of(addresses));
        Programs.Outcome outcome = namespace.attempt(command, LIMIT);
        assertThat(outcome.exitCode()).as("%s: %s", action, outcome.output()).isEqualTo(status);
        return outcome.output();
    }

    /** Without this machine's AWS settings, and without a metadata service. */
    private static List<String> isolated(String... command) {
        List<String> all = new ArrayList<>(List.of(
                "env",
                "--ignore-environment",
                "PATH=" + TOOLS + ":" + System.getenv("PATH"),
                "AWS_ACCESS_KEY_ID=testing",
                "AWS_SECRET_ACCESS_KEY=testing",
                "AWS_CONFIG_FILE=/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE=/dev/null",
                "AWS_EC2_METADATA_DISABLED=true"));
        all.addAll(List.of(command));
        return all;
    }
}
