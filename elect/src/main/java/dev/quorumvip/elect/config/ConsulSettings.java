package dev.quorumvip.elect.config;

import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.ConfigSource;
import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.elect.config.ElectConfig.BasicAuth;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads how to reach Consul, from flags and from the environment variables of Consul's own tools. */
final class ConsulSettings {
    private static final String DEFAULT_ENDPOINT = "http://127.0.0.1:8500";
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private final Map<String, String> environment;
    private final ElectSettingReader reader;

    ConsulSettings(Map<String, String> environment, ElectSettingReader reader) {
        this.environment = environment;
        this.reader = reader;
    }

    /** At least one, unless there is a problem. */
    List<URI> endpoints(VipManagerFile file) {
        Optional<String> flag = reader.text(ElectFlag.ADDR);
        Optional<String> address = variable("CONSUL_HTTP_ADDR");
        if (flag.isPresent()) {
            return endpoints(new ConfigSource.Flag("--addr"), "addr", List.of(flag.get()));
        } else if (address.isPresent()) {
            return endpoints(new ConfigSource.EnvironmentVariable("CONSUL_HTTP_ADDR"), "addr", List.of(address.get()));
        }
        // vip-manager ignores a path too.
        List<String> given = file.endpoints().stream()
                .map(text -> text.replaceFirst("^([a-zA-Z]+://[^/]+)/.*", "$1"))
                .toList();
        return endpoints(
                file.source(VipManagerFile.DCS_ENDPOINTS),
                VipManagerFile.DCS_ENDPOINTS,
                given.isEmpty() ? List.of(DEFAULT_ENDPOINT) : given);
    }

    private List<URI> endpoints(ConfigSource source, String key, List<String> texts) {
        boolean tls = flag("CONSUL_HTTP_SSL", false);
        return texts.stream()
                .flatMap(text -> reader.value(source, key, text, given -> endpoint(given, tls)).stream())
                .toList();
    }

    /** The scheme may be missing. As in Consul's client, {@code tls} wins over {@code http://}. */
    private static URI endpoint(String text, boolean tls) {
        if (text.startsWith("unix:")) {
            throw new IllegalArgumentException("'" + text + "' is a Unix socket: use an http:// or https:// address");
        }
        String withScheme = text.contains("://") ? text : "http://" + text;
        URI uri;
        try {
            uri = new URI(withScheme);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("'" + text + "' is not an address: " + e.getReason(), e);
        }
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        boolean plainPath = uri.getRawPath().isEmpty() || uri.getRawPath().equals("/");
        if (!(scheme.equals("http") || scheme.equals("https"))
                || !IpText.isUrlHost(uri.getHost())
                || uri.getRawUserInfo() != null
                || !plainPath
                || uri.getRawQuery() != null) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a Consul address. Use a URL such as https://127.0.0.1:8501");
        }
        String spoken = tls ? "https" : scheme;
        // As in Consul's client and vip-manager, the default port is that of the scheme, and not 8500.
        int port = uri.getPort() >= 0 ? uri.getPort() : spoken.equals("https") ? HTTPS : HTTP;
        return URI.create(spoken + "://" + uri.getHost() + ":" + port);
    }

    /** As in Consul's client, the variable for a file wins over the one for a token. */
    TokenSource token(VipManagerFile file) {
        Optional<String> flag = reader.text(ElectFlag.TOKEN);
        Optional<String> flagFile = reader.text(ElectFlag.TOKEN_FILE);
        if (flag.isPresent() && flagFile.isPresent()) {
            reader.problem("token", new ConfigSource.Flag("--token"), "cannot be used together with --token-file");
        }
        if (flagFile.isPresent()) {
            return inFile(flagFile.get(), new ConfigSource.Flag("--token-file"));
        }
        if (flag.isPresent()) {
            return given(flag.get());
        }
        Optional<String> variableFile = variable("CONSUL_HTTP_TOKEN_FILE");
        if (variableFile.isPresent()) {
            return inFile(variableFile.get(), new ConfigSource.EnvironmentVariable("CONSUL_HTTP_TOKEN_FILE"));
        }
        return variable("CONSUL_HTTP_TOKEN")
                .or(() -> file.one(VipManagerFile.CONSUL_TOKEN))
                .map(ConsulSettings::given)
                .orElse(new TokenSource.None());
    }

    private static TokenSource given(String token) {
        return token.isBlank() ? new TokenSource.None() : new TokenSource.Given(token.strip());
    }

    private TokenSource inFile(String text, ConfigSource source) {
        return new TokenSource.InFile(readable("token-file", source, text).orElse(Path.of(text)));
    }

    ConsulTlsFiles tls() {
        ConsulTlsFiles tls = new ConsulTlsFiles(
                path("CONSUL_CACERT", false),
                path("CONSUL_CAPATH", true),
                path("CONSUL_CLIENT_CERT", false),
                path("CONSUL_CLIENT_KEY", false),
                variable("CONSUL_TLS_SERVER_NAME"),
                flag("CONSUL_HTTP_SSL_VERIFY", true));
        if (tls.certificate().isPresent() != tls.key().isPresent()) {
            String missing = tls.key().isPresent() ? "CONSUL_CLIENT_CERT" : "CONSUL_CLIENT_KEY";
            reader.problems()
                    .add(ConfigProblem.ofPredicate(
                            missing,
                            new ConfigSource.EnvironmentVariable(missing),
                            "is missing: set both the client certificate and its key"));
        }
        if (!tls.verify()) {
            reader.warnThatIt(
                    "CONSUL_HTTP_SSL_VERIFY",
                    new ConfigSource.EnvironmentVariable("CONSUL_HTTP_SSL_VERIFY"),
                    "is false, so anybody on the network path to Consul can read the token and decide "
                            + "which machine holds the VIP");
        }
        return tls;
    }

    Optional<BasicAuth> auth() {
        return variable("CONSUL_HTTP_AUTH").map(BasicAuth::new);
    }

    /** The namespace and partition, as a query. */
    String tenancy() {
        return Stream.of(query("ns", "CONSUL_NAMESPACE"), query("partition", "CONSUL_PARTITION"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("&"));
    }

    private Optional<String> query(String name, String variable) {
        return variable(variable).map(value -> name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }

    private Optional<Path> path(String name, boolean directory) {
        Optional<String> text = variable(name);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        ConfigSource source = new ConfigSource.EnvironmentVariable(name);
        if (directory && !Files.isDirectory(Path.of(text.get()))) {
            reader.problem(name, source, text.get() + " is not a directory");
            return Optional.empty();
        }
        return directory ? text.map(Path::of) : readable(name, source, text.get());
    }

    private Optional<Path> readable(String key, ConfigSource source, String text) {
        Path path = Path.of(text);
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            reader.problem(key, source, text + " is not a file that can be read");
            return Optional.empty();
        }
        return Optional.of(path);
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(text -> !text.isEmpty());
    }

    /** Like Go's {@code strconv.ParseBool}, which Consul uses. */
    private boolean flag(String name, boolean otherwise) {
        return reader.value(
                        new ConfigSource.EnvironmentVariable(name),
                        name,
                        variable(name).orElse(null),
                        // Go's programs also take t and f.
                        text -> switch (ScalarText.word(text)) {
                            case "t" -> true;
                            case "f" -> false;
                            default ->
                                ScalarText.truth(text)
                                        .orElseThrow(() -> new IllegalArgumentException(
                                                "'" + text + "' is neither true nor false"));
                        })
                .orElse(otherwise);
    }
}
