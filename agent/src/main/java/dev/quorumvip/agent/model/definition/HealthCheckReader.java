package dev.quorumvip.agent.model.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.check.HttpCheck.HttpMethod;
import dev.quorumvip.agent.model.check.HttpCheck.HttpScheme;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ProcessCheck;
import dev.quorumvip.agent.model.check.StatusRange;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.check.TlsSettings;
import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.ProblemReason;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the health checks of a definition, as strictly as {@link DefinitionReader} reads the rest.
 *
 * <pre>
 * {"name":"primary","http":{"port":8008,"path":"/primary"},"interval":"1s","timeout":"500ms","failures":3}
 * {"name":"database","tcp":{"port":5432}}
 * {"name":"script","exec":{"command":["/usr/local/bin/check","--quick"]},"interval":"5s","timeout":"2s"}
 * {"name":"web","listening":{"port":443}}
 * {"name":"proxy","process":{"name":"haproxy"}}
 * </pre>
 */
final class HealthCheckReader {
    /** Users who need more checks can combine them in one program. */
    static final int MOST_CHECKS = 16;

    private static final Set<String> CHECK = DefinitionReader.ordered(
            "name",
            "http",
            "tcp",
            "exec",
            "listening",
            "process",
            "interval",
            "retryInterval",
            "timeout",
            "failures",
            "successes",
            "startDelay",
            "weight",
            "role",
            "nodes");
    private static final Set<String> HTTP = DefinitionReader.ordered(
            "port", "scheme", "host", "path", "method", "headers", "hostHeader", "statuses", "body", "tls");
    private static final Set<String> TLS = DefinitionReader.ordered("ca", "serverName", "skipVerify");
    private static final Set<String> TCP = DefinitionReader.ordered("port", "host");
    private static final Set<String> EXEC = DefinitionReader.ordered("command");
    private static final Set<String> LISTENING = DefinitionReader.ordered("port", "protocol", "address");
    private static final Set<String> PROCESS = DefinitionReader.ordered("name");

    /** Visible ASCII without a fragment, which is never sent (RFC 9110 §7.1). */
    private static final Pattern PATH = Pattern.compile("/[!-~&&[^#]]{0,1023}");

    /** RFC 9110 §5.6.2: a token. */
    private static final Pattern HEADER_NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]{1,64}");

    /** RFC 9110 §5.5, restricted to ASCII: visible characters, with spaces between them. */
    private static final Pattern HEADER_VALUE = Pattern.compile("([!-~]([ -~]*[!-~])?)?");

    /** A host with optional brackets and an optional port. Excludes characters that could terminate the header. */
    private static final Pattern HOST_HEADER = Pattern.compile("[A-Za-z0-9._:\\[\\]-]{1,255}");

    private static final int MOST_HEADERS = 16;
    private static final int MOST_STATUSES = 16;

    /** A request must fit in the socket's send buffer, so that sending never blocks on the server. */
    private static final int LONGEST_HEADERS = 8_192;

    private static final int LONGEST_BODY = 1_024;
    private static final int LONGEST_CA = 65_536;

    /** Headers reserved for the HTTP client, which sends one request per connection. */
    private static final Set<String> OUR_HEADERS = Set.of(
            "connection", "content-length", "expect", "keep-alive", "te", "trailer", "transfer-encoding", "upgrade");

    /** RFC 7468 §2, strict enough to find every certificate that a PEM parser will find. */
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\\s]+)-----END CERTIFICATE-----");

    private HealthCheckReader() {}

    /**
     * Reads the checks of one VIP. The result must not be used if problems were reported.
     *
     * @param path the path of the list in the definition
     */
    static List<HealthCheck> read(JsonNode list, String path, List<FieldProblem> problems) {
        if (!list.isArray() || list.size() > MOST_CHECKS) {
            problems.add(new FieldProblem(
                    path, ProblemReason.INVALID_VALUE, "must be a list of at most " + MOST_CHECKS + " checks"));
            return List.of();
        }
        List<HealthCheck> checks = new ArrayList<>();
        Map<String, String> named = new HashMap<>();
        for (int i = 0; i < list.size(); i++) {
            String at = path + "[" + i + "]";
            if (Stream.of("http", "tcp", "exec", "listening", "process")
                            .filter(list.get(i)::hasNonNull)
                            .count()
                    != 1) {
                problems.add(new FieldProblem(
                        at,
                        ProblemReason.INVALID_VALUE,
                        "must be an object with exactly one of http, tcp, exec, listening and process"));
                continue;
            }
            ObjectFields fields = ObjectFields.of(list.get(i), at + ".", CHECK, problems);
            readCheck(fields).ifPresent(check -> {
                String earlier = named.putIfAbsent(check.name(), at);
                fields.check(earlier == null, "name", "the name is already used by " + earlier);
                fields.check(
                        !check.isRole() || checks.stream().noneMatch(HealthCheck::isRole),
                        "role",
                        "a virtual IP can have only one role check");
                checks.add(check);
            });
        }
        return checks;
    }

    private static Optional<HealthCheck> readCheck(ObjectFields fields) {
        Optional<String> name = fields.require("name").token("name");
        name.flatMap(text -> VipName.problemOf("name", text))
                .ifPresent(problem -> fields.problem("name", problem.reason(), problem.message()));
        CheckTiming timing = readTiming(fields);
        if (timing.role()) {
            fields.check(
                    timing.weight() == 0,
                    "weight",
                    "a role check cannot have a weight, because only the node with the role may hold the virtual IP");
            fields.check(
                    timing.nodes().isEmpty(),
                    "nodes",
                    "a role check runs on every node that may hold the virtual IP. Set the virtual IP's 'nodes' instead");
        }
        String known = name.orElse("");
        Optional<HealthCheck> http = fields.object("http", HTTP).map(given -> readHttp(given, known, timing));
        Optional<HealthCheck> tcp =
                fields.object("tcp", TCP).map(given -> new TcpCheck(known, host(given), port(given), timing));
        Optional<HealthCheck> exec = fields.object("exec", EXEC)
                .map(given -> new ExecCheck(known, given.require("command").program("command"), timing));
        Optional<HealthCheck> listening =
                fields.object("listening", LISTENING).map(given -> readListening(given, known, timing));
        Optional<HealthCheck> process =
                fields.object("process", PROCESS).map(given -> readProcess(given, known, timing));
        return name.flatMap(
                text -> http.or(() -> tcp).or(() -> exec).or(() -> listening).or(() -> process));
    }

    private static ListeningCheck readListening(ObjectFields fields, String name, CheckTiming timing) {
        Optional<String> address = fields.token("address").map(IpText::withoutBrackets);
        address.ifPresent(text -> fields.check(
                isAddressOfMachine(text),
                "address",
                "'" + ObjectFields.shown(text)
                        + "' is not a unicast IP address. To accept any address, omit the field"));
        return new ListeningCheck(
                name,
                port(fields),
                fields.word("protocol", ListeningCheck.Protocol.class).orElse(ListeningCheck.Protocol.TCP),
                address.filter(HealthCheckReader::isAddressOfMachine).map(InetAddress::ofLiteral),
                timing);
    }

    private static ProcessCheck readProcess(ObjectFields fields, String name, CheckTiming timing) {
        Optional<String> process = fields.require("name").token("name");
        process.ifPresent(text -> fields.check(
                ProcessCheck.isName(text),
                "name",
                "'" + ObjectFields.shown(text)
                        + "' is not a process name. Use the name that 'ps -e' shows, without a path"));
        return new ProcessCheck(name, process.orElse(""), timing);
    }

    private static CheckTiming readTiming(ObjectFields fields) {
        boolean asksKernel = fields.has("listening") || fields.has("process");
        CheckTiming usual = asksKernel ? CheckTiming.KERNEL_DEFAULT : CheckTiming.DEFAULT;
        Duration longest = Duration.ofHours(1);
        Duration interval = millis(fields, "interval", Duration.ofMillis(100), longest)
                // An invalid interval must not cause follow-up errors.
                .orElse(fields.has("interval") ? longest : usual.interval());

        Optional<Duration> timeout = millis(fields, "timeout", Duration.ofMillis(10), Duration.ofMinutes(1));
        // For the other kinds, the next run waits until a slow run has finished.
        if (!asksKernel && !fields.has("exec")) {
            timeout.ifPresent(given -> checkWithin(interval, fields, "timeout", given));
        }
        Optional<Duration> retry = millis(fields, "retryInterval", Duration.ofMillis(10), longest);
        retry.ifPresent(given -> checkWithin(interval, fields, "retryInterval", given));
        return new CheckTiming(
                interval,
                timeout.orElse(!asksKernel && interval.compareTo(usual.timeout()) < 0 ? interval : usual.timeout()),
                fields.integer("failures", 1, 100).orElse(usual.failureThreshold()),
                fields.integer("successes", 1, 100).orElse(usual.successThreshold()),
                millis(fields, "startDelay", Duration.ZERO, longest).orElse(usual.startDelay()),
                fields.integer("weight", -1_000, 0).orElse(usual.weight()),
                fields.nodeNames("nodes"),
                retry,
                fields.flag("role").orElse(false));
    }

    private static void checkWithin(Duration interval, ObjectFields fields, String name, Duration given) {
        fields.check(
                given.compareTo(interval) <= 0,
                name,
                "is " + DurationText.of(given) + ", but must be at most the interval of " + DurationText.of(interval));
    }

    private static Optional<Duration> millis(ObjectFields fields, String name, Duration least, Duration most) {
        Optional<Duration> duration = fields.duration(name, least, most);
        duration.ifPresent(given -> fields.check(
                given.toNanos() % 1_000_000 == 0,
                name,
                "is " + DurationText.of(given) + ", but must be a whole number of milliseconds"));
        return duration;
    }

    private static HttpCheck readHttp(ObjectFields http, String name, CheckTiming timing) {
        HttpScheme scheme =
                http.word("scheme", HttpScheme.class).orElse(http.has("scheme") ? HttpScheme.HTTPS : HttpScheme.HTTP);
        HttpMethod method =
                http.word("method", HttpMethod.class, HttpMethod::name).orElse(HttpMethod.GET);
        String path = http.token("path").orElse("/");
        http.check(
                PATH.matcher(path).matches(),
                "path",
                "'" + ObjectFields.shown(path)
                        + "' is not a valid path. A path must begin with '/' and consist of at most 1024 visible ASCII characters other than '#'");
        Optional<String> hostHeader = http.token("hostHeader");
        hostHeader.ifPresent(value -> http.check(
                HOST_HEADER.matcher(value).matches(),
                "hostHeader",
                "'" + ObjectFields.shown(value) + "' is not HOST or HOST:PORT"));
        Optional<String> body = http.scalar("body");
        body.ifPresent(text -> http.check(
                        !text.isEmpty() && text.length() <= LONGEST_BODY,
                        "body",
                        "is " + text.length() + " characters long, but must be 1 to " + LONGEST_BODY)
                .check(method != HttpMethod.HEAD, "body", "cannot be used with HEAD, whose response has no body"));
        TlsSettings tls =
                http.object("tls", TLS).map(HealthCheckReader::readTls).orElse(TlsSettings.SYSTEM);
        http.check(
                scheme == HttpScheme.HTTPS || tls.equals(TlsSettings.SYSTEM),
                "tls",
                "has no effect with scheme http: set the scheme to https");
        return new HttpCheck(
                name,
                scheme,
                host(http),
                port(http),
                path,
                method,
                headers(http),
                hostHeader,
                statuses(http),
                body,
                tls,
                timing);
    }

    private static int port(ObjectFields fields) {
        return fields.require("port").integer("port", 1, 65_535).orElse(1);
    }

    private static String host(ObjectFields fields) {
        String host = fields.token("host").map(IpText::withoutBrackets).orElse(HttpCheck.DEFAULT_HOST);
        boolean right = IpText.looksLikeAddress(host) ? isAddressOfMachine(host) : isHostName(host);
        fields.check(
                right, "host", "'" + ObjectFields.shown(host) + "' is neither a host name nor a unicast IP address");
        return host;
    }

    private static boolean isHostName(String text) {
        return AddressSyntax.isHostName(text) && !text.endsWith(".");
    }

    private static boolean isAddressOfMachine(String text) {
        try {
            // Raft logs may contain IPv4 addresses in IPv6 form, which IpText rejects.
            InetAddress address = text.matches("[^%\\[]*:[^%\\[]*") ? InetAddress.ofLiteral(text) : IpText.parse(text);
            return !address.isAnyLocalAddress() && !address.isMulticastAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static SortedMap<String, String> headers(ObjectFields http) {
        SortedMap<String, String> headers = http.textMap("headers", MOST_HEADERS);
        int length = headers.entrySet().stream()
                .mapToInt(header -> header.getKey().length() + header.getValue().length())
                .sum();
        http.check(
                length <= LONGEST_HEADERS,
                "headers",
                "is " + length + " characters long, but must be at most " + LONGEST_HEADERS);
        Set<String> seen = new TreeSet<>();
        headers.forEach((name, value) -> {
            String field = "headers." + ObjectFields.shown(name);
            String lower = name.toLowerCase(Locale.ROOT);
            http.check(HEADER_NAME.matcher(name).matches(), field, "is not a valid header name")
                    .check(
                            HEADER_VALUE.matcher(value).matches(),
                            field,
                            "contains characters that are not allowed in a header")
                    .check(!lower.equals("host"), field, "cannot be set here: use hostHeader instead")
                    .check(
                            !OUR_HEADERS.contains(lower),
                            field,
                            "cannot be set, because the agent manages the connection headers")
                    .check(seen.add(lower), field, "is given twice: header names are not case-sensitive");
        });
        return headers;
    }

    /** Reads the accepted statuses, each a number or a string. */
    private static List<StatusRange> statuses(ObjectFields http) {
        if (!http.has("statuses")) {
            return List.of(StatusRange.SUCCESS);
        }
        List<StatusRange> ranges = new ArrayList<>();
        JsonNode given = http.raw("statuses");
        if (given == null || !given.isArray() || given.isEmpty() || given.size() > MOST_STATUSES) {
            http.check(false, "statuses", "must be a list of 1 to " + MOST_STATUSES + " statuses");
            return ranges;
        }
        for (int i = 0; i < given.size(); i++) {
            String text = ObjectFields.shown(ScalarText.trim(given.get(i).asText()));
            http.understood("statuses[" + i + "]", ProblemReason.INVALID_VALUE, text, StatusRange::parse)
                    .ifPresent(ranges::add);
        }
        return ranges;
    }

    private static TlsSettings readTls(ObjectFields tls) {
        boolean skip = tls.flag("skipVerify").orElse(false);
        Optional<String> ca = tls.text("ca");
        tls.check(!skip || ca.isEmpty(), "ca", "has no effect with skipVerify");
        ca.ifPresent(pem -> tls.check(
                pem.length() <= LONGEST_CA && isPem(pem),
                "ca",
                "is not a PEM certificate of at most " + LONGEST_CA
                        + " characters. A PEM certificate begins with -----BEGIN CERTIFICATE-----"));
        Optional<String> serverName = tls.token("serverName");
        serverName.ifPresent(name ->
                tls.check(isHostName(name), "serverName", "'" + ObjectFields.shown(name) + "' is not a host name"));
        return new TlsSettings(!skip, ca, serverName);
    }

    /**
     * Whether the text has the form of PEM certificates. Their content is not parsed, because every node reads the definition and
     * must reach the same result, regardless of its Java version.
     */
    private static boolean isPem(String text) {
        List<MatchResult> found = CERTIFICATE.matcher(text).results().toList();
        return !found.isEmpty()
                && found.stream().allMatch(one -> isSequence(one.group(1).replaceAll("\\s", "")));
    }

    /** Every certificate begins with the DER tag of a SEQUENCE. */
    private static boolean isSequence(String base64) {
        try {
            byte[] der = Base64.getDecoder().decode(base64);
            return der.length > 0 && der[0] == 0x30;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
