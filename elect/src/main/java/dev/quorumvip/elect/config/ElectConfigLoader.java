package dev.quorumvip.elect.config;

import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.ConfigSource;
import dev.quorumvip.agent.app.config.EnvironmentFile;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.app.config.LogFormat;
import dev.quorumvip.agent.app.config.ValueSyntax;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.event.Level;

/** Combines flags, Consul's environment variables and vip-manager's file. Flags win over variables, and they over the file. */
public final class ElectConfigLoader {
    /** The default of vip-elector. */
    private static final Duration DEFAULT_TTL = Duration.ofSeconds(10);

    /** The default of vip-elector. */
    private static final Duration DEFAULT_LOCK_DELAY = Duration.ofSeconds(1);

    private static final Duration DEFAULT_CHECK_INTERVAL = Duration.ofSeconds(2);

    /** Servers accept less than 10 s only if their {@code session_ttl_min} allows it ({@code agent/consul/config.go}). */
    private static final Duration SHORTEST_TTL = Duration.ofSeconds(1);

    /** {@code structs.SessionTTLMax}. */
    private static final Duration LONGEST_TTL = Duration.ofHours(24);

    /** {@code structs.MaxLockDelay}. Consul accepts a longer one, but uses this. */
    private static final Duration LONGEST_LOCK_DELAY = Duration.ofSeconds(60);

    /** There must be time for three reports. */
    private static final Duration SHORTEST_LIVENESS = Duration.ofSeconds(1);

    private static final Duration SHORTEST_CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Duration LONGEST_CHECK_INTERVAL = Duration.ofHours(1);

    /** vip-manager's packages install the second. */
    private static final List<Path> DEFAULT_FILES =
            List.of(Path.of("/etc/vip-manager.yml"), Path.of("/etc/default/vip-manager.yml"));

    private final List<Path> defaultFiles;
    private final Map<String, String> environment;
    private final Supplier<String> kernelHostName;

    /** @param kernelHostName as {@code hostname} prints it */
    public ElectConfigLoader(Map<String, String> environment, Supplier<String> kernelHostName) {
        this(environment, kernelHostName, DEFAULT_FILES);
    }

    /** @param defaultFiles where to look for vip-manager's file if no flag names it */
    ElectConfigLoader(Map<String, String> environment, Supplier<String> kernelHostName, List<Path> defaultFiles) {
        this.defaultFiles = defaultFiles;
        this.environment = Map.copyOf(environment);
        this.kernelHostName = kernelHostName;
    }

    /** Uses the environment and host name of this process. */
    public static ElectConfigLoader ofThisProcess() {
        return new ElectConfigLoader(
                System.getenv(), () -> AgentConfigLoader.kernelHostName().strip());
    }

    /**
     * Loads the whole configuration.
     *
     * @throws AgentConfigException with all problems
     */
    public LoadedElectConfig load(Map<ElectFlag, String> flags) throws AgentConfigException {
        ElectSettingReader reader = new ElectSettingReader(flags);
        Optional<Path> vipManagerConfig = reader.text(ElectFlag.VIP_MANAGER_CONFIG)
                .map(Path::of)
                .or(() -> defaultFiles.stream().filter(Files::exists).findFirst());
        if (vipManagerConfig.isEmpty()) {
            reader.problem(
                    "vip-manager-config",
                    new ConfigSource.Default(),
                    "is required, because none of " + defaultFiles + " exists: give --vip-manager-config=FILE");
            throw new AgentConfigException(reader.problems());
        }
        VipManagerFile file = VipManagerFile.read(vipManagerConfig.get(), reader);
        requireConsul(file, reader);
        ConsulSettings consul = new ConsulSettings(
                EnvironmentFile.under(environment, reader.text(ElectFlag.ENV_FILE), reader.problems()::add), reader);
        List<URI> endpoints = consul.endpoints(file);
        TokenSource token = consul.token(file);
        ConsulTlsFiles tls = consul.tls();
        String key = key(file, reader);
        boolean binds = reader.text(ElectFlag.BIND).filter("true"::equals).isPresent();
        String hostname = new HostNameRule(reader, !binds).choose(file, kernelHostName.get());
        Duration ttl = reader.value(
                        ElectFlag.TTL,
                        text -> duration(
                                text,
                                SHORTEST_TTL,
                                LONGEST_TTL,
                                ". Consul accepts less than 10s only if session_ttl_min allows it"))
                .orElse(DEFAULT_TTL);
        Duration lockDelay = reader.value(
                        ElectFlag.LOCK_DELAY,
                        text -> duration(text, Duration.ZERO, LONGEST_LOCK_DELAY, ", as Consul requires"))
                .orElse(DEFAULT_LOCK_DELAY);
        Duration liveness = reader.value(
                        ElectFlag.LIVENESS_TTL,
                        text -> DurationText.parse(text).isZero()
                                ? Duration.ZERO
                                : duration(text, SHORTEST_LIVENESS, LONGEST_TTL, ", or 0 for none"))
                .orElse(ttl);
        Duration checkInterval = reader.value(
                        ElectFlag.CHECK_INTERVAL,
                        text -> duration(text, SHORTEST_CHECK_INTERVAL, LONGEST_CHECK_INTERVAL, ""))
                .orElse(DEFAULT_CHECK_INTERVAL);
        Optional<ElectConfig.Bind> bind = binds ? new BindSettings(reader, file).read(lockDelay) : Optional.empty();
        Optional<URI> checkUrl = reader.value(ElectFlag.CHECK_URL, ElectConfigLoader::httpUrl);
        Optional<HostPort> bindHttp = reader.value(ElectFlag.BIND_HTTP, HostPort::parse);
        LogFormat format = oneOf(reader, ElectFlag.LOG_FORMAT, LogFormat.TEXT);
        Level level = oneOf(reader, ElectFlag.LOG_LEVEL, Level.INFO);
        if (!reader.problems().isEmpty()) {
            throw new AgentConfigException(reader.problems());
        }
        return new LoadedElectConfig(
                new ElectConfig(
                        endpoints,
                        token,
                        consul.auth(),
                        consul.tenancy(),
                        tls,
                        key,
                        hostname,
                        reader.text(ElectFlag.CHECK_ID).filter(id -> !id.isBlank()),
                        checkUrl,
                        checkInterval,
                        ttl,
                        lockDelay,
                        liveness,
                        bind,
                        bindHttp,
                        format,
                        level),
                reader.warnings());
    }

    private static void requireConsul(VipManagerFile file, ElectSettingReader reader) {
        String type = file.one(VipManagerFile.DCS_TYPE).orElse("");
        if (!type.equals("consul") && file.isValid()) {
            reader.problem(
                    VipManagerFile.DCS_TYPE,
                    file.source(VipManagerFile.DCS_TYPE),
                    (type.isEmpty() ? "is missing and defaults to etcd" : "is '" + type + "'")
                            + ", but only consul is supported: set 'dcs-type: consul'");
        }
    }

    /** Without a leading slash. vip-manager removes it for Consul too. */
    private static String key(VipManagerFile file, ElectSettingReader reader) {
        String key = file.one(VipManagerFile.TRIGGER_KEY).orElse("").strip().replaceFirst("^/+", "");
        if (key.isEmpty() && file.isValid()) {
            reader.problem(
                    VipManagerFile.TRIGGER_KEY,
                    file.source(VipManagerFile.TRIGGER_KEY),
                    "is required: set it to the key that vip-manager watches");
        }
        return key;
    }

    /** @param note is added to the message about a duration out of range */
    private static Duration duration(String text, Duration least, Duration most, String note) {
        Duration given = DurationText.parse(text);
        if (given.compareTo(least) < 0 || given.compareTo(most) > 0) {
            throw new IllegalArgumentException("is " + DurationText.of(given) + ", but must be from "
                    + DurationText.of(least) + " to " + DurationText.of(most) + note);
        }
        return given;
    }

    private static URI httpUrl(String text) {
        URI uri = URI.create(text);
        String scheme = String.valueOf(uri.getScheme());
        if (!(scheme.equals("http") || scheme.equals("https")) || !IpText.isUrlHost(uri.getHost())) {
            throw new IllegalArgumentException("'" + text + "' is not a URL such as http://127.0.0.1:8080/healthz");
        }
        return uri;
    }

    /** The value of a flag that takes the name of a constant, in any case. */
    static <E extends Enum<E>> E oneOf(ElectSettingReader reader, ElectFlag flag, E otherwise) {
        return reader.value(flag, given -> ValueSyntax.oneOf(otherwise.getDeclaringClass(), given))
                .orElse(otherwise);
    }

    /** A valid configuration and its warnings. */
    public record LoadedElectConfig(ElectConfig config, List<ConfigProblem> warnings) {
        public LoadedElectConfig {
            warnings = List.copyOf(warnings);
        }
    }
}
