package dev.quorumvip.agent.model.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.check.HttpCheck.HttpMethod;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ListeningCheck.Protocol;
import dev.quorumvip.agent.model.check.ProcessCheck;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.check.TestChecks;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthCheckJsonTest {
    private record Reading(List<HealthCheck> checks, List<FieldProblem> problems) {}

    private static final JsonMapper JSON = new JsonMapper();

    /** The form of a certificate, which is all that is asked for here. */
    private static final String PEM = "-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n";

    static Stream<HealthCheck> checks() {
        return Stream.of(
                TestChecks.http(8008).build(),
                TestChecks.http(8008)
                        .host("db-1.example")
                        .path("/health?full=1&x=%20")
                        .method(HttpMethod.POST)
                        .header("X-Token", "a b: c")
                        .header("Accept", "")
                        .hostHeader("db.example:8443")
                        .statuses("200", "202-204", "301")
                        .body("läuft")
                        .https(true, Optional.of(PEM + PEM), Optional.of("db.example"))
                        .timing(new CheckTiming(
                                Duration.ofSeconds(90), Duration.ofMillis(1_500), 1, 100, Duration.ofMinutes(2)))
                        .build(),
                TestChecks.http(443)
                        .host("2001:db8::1")
                        .method(HttpMethod.HEAD)
                        .https(false, Optional.empty(), Optional.empty())
                        .build(),
                TestChecks.http(443)
                        .https(true, Optional.empty(), Optional.empty())
                        .build(),
                TestChecks.tcp("database", CheckTiming.DEFAULT),
                TestChecks.tcp("retried", TestChecks.retryingAfter(Duration.ofMillis(50))),
                new ListeningCheck(
                        "dns",
                        53,
                        Protocol.UDP,
                        Optional.of(InetAddress.ofLiteral("2001:db8::5")),
                        CheckTiming.KERNEL_DEFAULT),
                new ProcessCheck("proxy", "haproxy", CheckTiming.DEFAULT),
                TestChecks.tcp(
                        "cache",
                        new CheckTiming(Duration.ofSeconds(1), Duration.ofMillis(500), 3, 2, Duration.ZERO, -20)),
                TestChecks.exec(CheckTiming.DEFAULT, "/usr/bin/check me", "", "-x", "it's \"ok\"\n"));
    }

    @ParameterizedTest
    @MethodSource("checks")
    void comesBackAsItWas(HealthCheck check) throws Exception {
        String written = JSON.writeValueAsString(HealthCheckWriter.write(List.of(check)));
        assertThat(read(written)).isEqualTo(new Reading(List.of(check), List.of()));
    }

    @Test
    void writesEverythingThatHasAMeaning() throws Exception {
        assertThat(HealthCheckWriter.write(
                        TestChecks.http(8008).path("/primary").build()))
                .isEqualTo(tree("""
                        {"name":"web","http":{"scheme":"http","host":"127.0.0.1","port":8008,"path":"/primary",
                        "method":"GET","statuses":["200-299"]},
                        "interval":"1s","timeout":"500ms","failures":3,"successes":2,"startDelay":"0s"}"""));
        assertThat(HealthCheckWriter.write(TestChecks.tcp("database", CheckTiming.DEFAULT)))
                .isEqualTo(tree("""
                        {"name":"database","tcp":{"host":"127.0.0.1","port":5432},
                        "interval":"1s","timeout":"500ms","failures":3,"successes":2,"startDelay":"0s"}"""));
        assertThat(HealthCheckWriter.write(TestChecks.exec(CheckTiming.DEFAULT, "/bin/check", "-q")))
                .isEqualTo(tree("""
                        {"name":"script","exec":{"command":["/bin/check","-q"]},
                        "interval":"1s","timeout":"500ms","failures":3,"successes":2,"startDelay":"0s"}"""));
    }

    @Test
    void takesDefaultsForWhatIsLeftOut() throws Exception {
        assertThat(read("[{\"name\":\"web\",\"http\":{\"port\":80}}]").checks())
                .containsExactly(TestChecks.http(80).build());
        assertThat(read("[{\"name\":\"web\",\"http\":{\"port\":80},\"interval\":\"200ms\"}]")
                        .checks())
                .as("the timeout is no longer than the interval")
                .containsExactly(TestChecks.http(80)
                        .timing(new CheckTiming(Duration.ofMillis(200), Duration.ofMillis(200), 3, 2, Duration.ZERO))
                        .build());
        assertThat(read("[]")).isEqualTo(new Reading(List.of(), List.of()));
    }

    @Test
    void checksThatAskTheKernelRunOftenAndFailAtOnce() throws Exception {
        CheckTiming quick = new CheckTiming(Duration.ofMillis(100), Duration.ofSeconds(10), 1, 2, Duration.ZERO);
        assertThat(read("""
                        [{"name":"web","listening":{"port":80}},{"name":"proxy","process":{"name":"haproxy"}}]""").checks())
                .containsExactly(
                        new ListeningCheck("web", 80, Protocol.TCP, Optional.empty(), quick),
                        new ProcessCheck("proxy", "haproxy", quick));
    }

    @Test
    void takesStatusesAsNumbersOrTexts() throws Exception {
        assertThat(read("[{\"name\":\"web\",\"http\":{\"port\":80,\"statuses\":[204,\"301\",\"400-499\"]}}]")
                        .checks())
                .containsExactly(
                        TestChecks.http(80).statuses("204", "301", "400-499").build());
    }

    /** One check, by what is wrong with it. */
    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("badChecks")
    void refuses(String check, String problem) throws Exception {
        Reading reading = read("[" + check.replace('\'', '"') + "]");
        assertThat(reading.problems()).extracting(FieldProblem::toString).containsExactly("healthChecks[0]" + problem);
    }

    static Stream<Arguments> badChecks() {
        return Stream.of(
                arguments("5", ": must be an object with exactly one of http, tcp, exec, listening and process"),
                arguments("null", ": must be an object with exactly one of http, tcp, exec, listening and process"),
                arguments(
                        "{'name':'x'}",
                        ": must be an object with exactly one of http, tcp, exec, listening and process"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'http':{'port':1}}",
                        ": must be an object with exactly one of http, tcp, exec, listening and process"),
                arguments("{'http':{'port':80}}", ".name: 'name' is missing"),
                arguments("{'name':[],'http':{'port':80}}", ".name: 'name' must be a string"),
                arguments(
                        "{'name':'My Check','http':{'port':80}}",
                        ".name: the name must be 1 to 63 lower-case letters, digits or hyphens, and must begin and end with a letter or digit"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'intervall':'1s'}",
                        ".intervall: unknown field 'intervall'; valid fields are name, http, tcp, exec, listening, process, interval, retryInterval, timeout, failures, successes, startDelay, weight, role, nodes"),
                arguments("{'name':'x','tcp':8080}", ".tcp: 'tcp' must be an object with port, host"),
                arguments("{'name':'x','listening':{}}", ".listening.port: 'port' is missing"),
                arguments(
                        "{'name':'x','listening':{'port':1,'protocol':'sctp'}}",
                        ".listening.protocol: 'sctp' is unknown; valid values are tcp, udp"),
                arguments(
                        "{'name':'x','listening':{'port':1,'address':'0.0.0.0'}}",
                        ".listening.address: '0.0.0.0' is not a unicast IP address. To accept any address, omit the field"),
                arguments("{'name':'x','process':{}}", ".process.name: 'name' is missing"),
                arguments(
                        "{'name':'x','process':{'name':'/usr/sbin/nginx'}}",
                        ".process.name: '/usr/sbin/nginx' is not a process name. Use the name that 'ps -e' shows, without a path"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'retryInterval':'2s'}",
                        ".retryInterval: is 2s, but must be at most the interval of 1s"),
                arguments("{'name':'x','http':{}}", ".http.port: 'port' is missing"),
                arguments("{'name':'x','http':{'port':null}}", ".http.port: 'port' is missing"),
                arguments("{'name':'x','http':{'port':'http'}}", ".http.port: 'port' must be a whole number"),
                arguments("{'name':'x','http':{'port':80.0}}", ".http.port: 'port' must be a whole number"),
                arguments(
                        "{'name':'x','http':{'port':99999999999}}",
                        ".http.port: 'port' is 99999999999, but must be 1 to 65535"),
                arguments("{'name':'x','tcp':{'port':65536}}", ".tcp.port: 'port' is 65536, but must be 1 to 65535"),
                arguments(
                        "{'name':'x','tcp':{'prot':1,'port':1}}",
                        ".tcp.prot: unknown field 'prot'; valid fields are port, host"),
                arguments(
                        "{'name':'x','http':{'port':1,'scheme':'ftp'}}",
                        ".http.scheme: 'ftp' is unknown; valid values are http, https"),
                arguments(
                        "{'name':'x','http':{'port':1,'method':'fetch'}}",
                        ".http.method: 'fetch' is unknown; valid values are GET, HEAD, POST, OPTIONS"),
                arguments(
                        "{'name':'x','http':{'port':1,'host':'127.0.0.256'}}",
                        ".http.host: '127.0.0.256' is neither a host name nor a unicast IP address"),
                arguments(
                        "{'name':'x','http':{'port':1,'host':'127.0.0.01'}}",
                        ".http.host: '127.0.0.01' is neither a host name nor a unicast IP address"),
                arguments(
                        "{'name':'x','http':{'port':1,'host':'my_host'}}",
                        ".http.host: 'my_host' is neither a host name nor a unicast IP address"),
                arguments(
                        "{'name':'x','http':{'port':1,'host':'fe80::1%eth0'}}",
                        ".http.host: 'fe80::1%eth0' is neither a host name nor a unicast IP address"),
                arguments(
                        "{'name':'x','tcp':{'port':1,'host':'0.0.0.0'}}",
                        ".tcp.host: '0.0.0.0' is neither a host name nor a unicast IP address"),
                arguments(
                        "{'name':'x','tcp':{'port':1,'host':'[::1'}}",
                        ".tcp.host: '[::1' is neither a host name nor a unicast IP address"),
                arguments(
                        "{'name':'x','http':{'port':1,'path':'primary'}}",
                        ".http.path: 'primary' is not a valid path. A path must begin with '/' and consist of at most 1024 visible ASCII characters other than '#'"),
                arguments(
                        "{'name':'x','http':{'port':1,'path':'/a b'}}",
                        ".http.path: '/a b' is not a valid path. A path must begin with '/' and consist of at most 1024 visible ASCII characters other than '#'"),
                arguments("{'name':'x','http':{'port':1,'headers':[]}}", ".http.headers: 'headers' must be an object"),
                arguments("{'name':'x','http':{'port':1,'headers':{'A':[]}}}", ".http.headers.A: 'A' must be a string"),
                arguments(
                        "{'name':'x','http':{'port':1,'headers':{'A B':'c'}}}",
                        ".http.headers.A B: is not a valid header name"),
                arguments(
                        "{'name':'x','http':{'port':1,'headers':{'A':'b\\r\\nC: d'}}}",
                        ".http.headers.A: contains characters that are not allowed in a header"),
                arguments(
                        "{'name':'x','http':{'port':1,'headers':{'host':'a'}}}",
                        ".http.headers.host: cannot be set here: use hostHeader instead"),
                arguments(
                        "{'name':'x','http':{'port':1,'headers':{'Connection':'keep-alive'}}}",
                        ".http.headers.Connection: cannot be set, because the agent manages the connection headers"),
                arguments(
                        "{'name':'x','http':{'port':1,'headers':{'X-A':'1','x-a':'2'}}}",
                        ".http.headers.x-a: is given twice: header names are not case-sensitive"),
                arguments(
                        "{'name':'x','http':{'port':1,'hostHeader':'a b'}}",
                        ".http.hostHeader: 'a b' is not HOST or HOST:PORT"),
                arguments(
                        "{'name':'x','http':{'port':1,'statuses':200}}",
                        ".http.statuses: must be a list of 1 to 16 statuses"),
                arguments(
                        "{'name':'x','http':{'port':1,'statuses':[]}}",
                        ".http.statuses: must be a list of 1 to 16 statuses"),
                arguments(
                        "{'name':'x','http':{'port':1,'statuses':[199]}}",
                        ".http.statuses[0]: '199' is not a status from 200 to 599 or an ascending range of statuses. Write for example 204 or \"200-299\""),
                arguments(
                        "{'name':'x','http':{'port':1,'statuses':[200,'2xx']}}",
                        ".http.statuses[1]: '2xx' is not a status from 200 to 599 or an ascending range of statuses. Write for example 204 or \"200-299\""),
                arguments(
                        "{'name':'x','http':{'port':1,'statuses':['299-200']}}",
                        ".http.statuses[0]: '299-200' is not a status from 200 to 599 or an ascending range of statuses. Write for example 204 or \"200-299\""),
                arguments(
                        "{'name':'x','http':{'port':1,'statuses':[true]}}",
                        ".http.statuses[0]: 'true' is not a status from 200 to 599 or an ascending range of statuses. Write for example 204 or \"200-299\""),
                arguments(
                        "{'name':'x','http':{'port':1,'body':''}}",
                        ".http.body: is 0 characters long, but must be 1 to 1024"),
                arguments(
                        "{'name':'x','http':{'port':1,'body':'ok','method':'HEAD'}}",
                        ".http.body: cannot be used with HEAD, whose response has no body"),
                arguments(
                        "{'name':'x','http':{'port':1,'tls':{'skipVerify':true}}}",
                        ".http.tls: has no effect with scheme http: set the scheme to https"),
                arguments(
                        "{'name':'x','http':{'port':1,'scheme':'https','tls':{'skipVerify':'maybe'}}}",
                        ".http.tls.skipVerify: 'skipVerify' must be true or false"),
                arguments(
                        "{'name':'x','http':{'port':1,'scheme':'https','tls':{'ca':'/etc/ca.pem'}}}",
                        ".http.tls.ca: is not a PEM certificate of at most 65536 characters. A PEM certificate begins with -----BEGIN CERTIFICATE-----"),
                arguments(
                        "{'name':'x','http':{'port':1,'scheme':'https','tls':{'skipVerify':true,'ca':'"
                                + PEM.replace("\n", "\\n") + "'}}}",
                        ".http.tls.ca: has no effect with skipVerify"),
                arguments(
                        "{'name':'x','http':{'port':1,'scheme':'https','tls':{'serverName':'10.0.0.1'}}}",
                        ".http.tls.serverName: '10.0.0.1' is not a host name"),
                arguments(
                        "{'name':'x','http':{'port':1,'scheme':'https','tls':{'insecure':true}}}",
                        ".http.tls.insecure: unknown field 'insecure'; valid fields are ca, serverName, skipVerify"),
                arguments("{'name':'x','exec':{}}", ".exec.command: 'command' is missing"),
                arguments(
                        "{'name':'x','exec':{'command':'/bin/true'}}",
                        ".exec.command: 'command' must be a list of strings"),
                arguments("{'name':'x','exec':{'command':[]}}", ".exec.command: is empty: name the program to run"),
                arguments(
                        "{'name':'x','exec':{'command':['check.sh']}}",
                        ".exec.command[0]: 'check.sh' is not the absolute path of a program"),
                arguments(
                        "{'name':'x','exec':{'command':['/bin/a',[]]}}",
                        ".exec.command[1]: each entry of 'command' must be a string"),
                arguments(
                        "{'name':'x','exec':{'command':['/bin/a','b\\u0000']}}",
                        ".exec.command: contains a NUL character"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'interval':1}",
                        ".interval: 'interval' must be a string with a unit: write 1ms or 1s"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'interval':'1'}", ".interval: '1' has no unit: write 1ms or 1s"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'interval':'50ms'}",
                        ".interval: 'interval' is 50ms, but must be 100ms to 1h"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'interval':'2h'}",
                        ".interval: 'interval' is 2h, but must be 100ms to 1h"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'interval':'100.5ms'}",
                        ".interval: is 100.5ms, but must be a whole number of milliseconds"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'timeout':'2s'}",
                        ".timeout: is 2s, but must be at most the interval of 1s"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'timeout':'1ms'}",
                        ".timeout: 'timeout' is 1ms, but must be 10ms to 1m"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'interval':'soon','timeout':'2s'}",
                        ".interval: 'soon' is not a duration: write for example 200ms or 2s"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'failures':0}",
                        ".failures: 'failures' is 0, but must be 1 to 100"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'successes':101}",
                        ".successes: 'successes' is 101, but must be 1 to 100"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'failures':'three'}",
                        ".failures: 'failures' must be a whole number"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'startDelay':'61m'}",
                        ".startDelay: 'startDelay' is 61m, but must be 0s to 1h"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'role':true,'weight':-1}",
                        ".weight: a role check cannot have a weight, because only the node with the role may hold the virtual IP"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'role':true,'nodes':['a']}",
                        ".nodes: a role check runs on every node that may hold the virtual IP. Set the virtual IP's 'nodes' instead"),
                arguments(
                        "{'name':'x','tcp':{'port':1},'weight':1}", ".weight: 'weight' is 1, but must be -1000 to 0"));
    }

    @Test
    void tellsEverythingThatIsWrongAtOnce() throws Exception {
        assertThat(read("""
                        [{"name":"x","tcp":{"port":0}},
                         {"http":{"port":"http","tls":{}},"timeout":"x"},
                         {"name":"x","tcp":{"port":1}},
                         {"name":"x","tcp":{"port":2}}]""").problems())
                .extracting(FieldProblem::toString)
                .containsExactly(
                        "healthChecks[0].tcp.port: 'port' is 0, but must be 1 to 65535",
                        "healthChecks[1].name: 'name' is missing",
                        "healthChecks[1].timeout: 'x' is not a duration: write for example 200ms or 2s",
                        "healthChecks[1].http.port: 'port' must be a whole number",
                        "healthChecks[2].name: the name is already used by healthChecks[0]",
                        "healthChecks[3].name: the name is already used by healthChecks[0]");
    }

    @Test
    void refusesAListThatIsNoneOrTooLong() throws Exception {
        String refusal = "healthChecks: must be a list of at most 16 checks";
        assertThat(read("{}").problems()).extracting(FieldProblem::toString).containsExactly(refusal);
        ArrayList<HealthCheck> many = new ArrayList<>();
        IntStream.range(0, 17).forEach(i -> many.add(TestChecks.tcp("c" + i, CheckTiming.DEFAULT)));
        assertThat(read(HealthCheckWriter.write(many)).problems())
                .extracting(FieldProblem::toString)
                .containsExactly(refusal);
        many.removeLast();
        assertThat(read(HealthCheckWriter.write(many)).checks()).isEqualTo(many);
    }

    @Test
    void longTextsDoNotMakeLongMessages() throws Exception {
        String endless = "x/".repeat(50_000);
        assertThat(
                        read("[{\"name\":\"x\",\"http\":{\"port\":1,\"host\":\"LONG\",\"path\":\"LONG\",\"hostHeader\":\"LONG\"}}]"
                                        .replace("LONG", endless))
                                .problems())
                .hasSize(3)
                .allSatisfy(problem -> assertThat(problem.message()).hasSizeLessThan(200));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void neverThrows(long seed) throws Exception {
        Random random = new Random(seed);
        List<HealthCheck> all = checks().map(HealthCheckJsonTest::renamed).toList();
        String good = JSON.writeValueAsString(HealthCheckWriter.write(all));
        List<String> values =
                List.of("5", "-1", "1e99", "null", "true", "\"\"", "\"/\"", "[]", "{}", "[5]", "{\"a\":1}");
        int refused = 0;
        for (int i = 0; i < 400; i++) {
            JsonNode tree = tree(good);
            List<JsonNode> objects = new ArrayList<>(tree.findParents("name"));
            objects.addAll(tree.findParents("port"));
            objects.addAll(tree.findParents("command"));
            ObjectNode object = (ObjectNode) objects.get(random.nextInt(objects.size()));
            List<String> fields = new ArrayList<>();
            object.fieldNames().forEachRemaining(fields::add);
            object.set(fields.get(random.nextInt(fields.size())), tree(values.get(random.nextInt(values.size()))));
            refused += read(tree).problems().isEmpty() ? 0 : 1;
        }
        assertThat(refused).isGreaterThan(300);
    }

    private static HealthCheck renamed(HealthCheck check) {
        String name = "c" + Integer.toHexString(check.hashCode());
        return switch (check) {
            case TcpCheck tcp -> new TcpCheck(name, tcp.host(), tcp.port(), tcp.timing());
            case ExecCheck exec -> new ExecCheck(name, exec.command(), exec.timing());
            case ListeningCheck on -> new ListeningCheck(name, on.port(), on.protocol(), on.address(), on.timing());
            case ProcessCheck process -> new ProcessCheck(name, process.process(), process.timing());
            case HttpCheck http ->
                new HttpCheck(
                        name,
                        http.scheme(),
                        http.host(),
                        http.port(),
                        http.path(),
                        http.method(),
                        http.headers(),
                        http.hostHeader(),
                        http.statuses(),
                        http.body(),
                        http.tls(),
                        http.timing());
        };
    }

    private static Reading read(String json) throws Exception {
        return read(tree(json));
    }

    private static Reading read(JsonNode tree) {
        List<FieldProblem> problems = new ArrayList<>();
        return new Reading(HealthCheckReader.read(tree, "healthChecks", problems), problems);
    }

    private static JsonNode tree(String json) throws Exception {
        return JSON.readTree(json);
    }
}
