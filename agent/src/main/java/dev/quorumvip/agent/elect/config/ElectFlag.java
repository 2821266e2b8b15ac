package dev.quorumvip.agent.elect.config;

import java.util.Locale;

/** Every option of {@code quorumvip elect}, and what its help says. To add one, give it a line here. */
public enum ElectFlag {
    VIP_MANAGER_CONFIG(
            "FILE",
            "vip-manager's YAML file: dcs-type, dcs-endpoints, trigger-key, trigger-value and consul-token. With --bind, ip, netmask and interface are also read. Required."),
    ENV_FILE(
            "FILE",
            "File with Consul's variables, one NAME=VALUE per line, such as the systemd unit's environment file. Variables that are already set override it."),
    CHECK_ID("ID", "A check of the Consul agent that must pass: this machine does not lead while it fails."),
    CHECK_URL(
            "URL",
            "A URL that the Consul agent checks on behalf of this process; the URL must answer 2xx. Needs "
                    + "service:write on \"quorumvip-elect\"."),
    CHECK_INTERVAL("DURATION", "How often the Consul agent checks --check-url. Default: 2s"),
    TTL("DURATION", "The session's TTL, 10s to 24h. It is renewed every half TTL. Default: 10s"),
    LOCK_DELAY(
            "DURATION",
            "How long Consul blocks the lock after a session ended without a clean stop, "
                    + "0s to 60s; with --bind at least 1s. Use the same value on all machines. Default: 1s"),
    LIVENESS_TTL(
            "DURATION",
            "If this process is silent for this long, the Consul agent ends the session. With 0 there "
                    + "is no such check, and a killed process keeps the lock for up to twice the TTL. Needs "
                    + "service:write on \"quorumvip-elect\". Default: the TTL"),
    ADDR(
            "URL",
            "Consul's address, such as https://127.0.0.1:8501, instead of dcs-endpoints. Prefer the Consul agent of this machine."),
    TOKEN(
            "TOKEN",
            "The ACL token. Other users of this machine can see it in the process list, so --token-file is better."),
    TOKEN_FILE("FILE", "A file with the ACL token. It is read for each request."),
    HOSTNAME(
            "NAME",
            "The name to write into the key. Default: trigger-value, or else the host name up to its first dot"),
    /** It takes no value, and is {@code true} if it was given. */
    BIND("", "Bind the VIP in this process. vip-manager must not run at the same time."),
    KERNEL_FENCE(
            "auto|required|off",
            "With --bind: whether the kernel ends the lease with nftables if this process cannot. Default: auto"),
    BIND_HTTP("HOST:PORT", "Serve /livez, /readyz and /metrics here. Default: off"),
    LOG_FORMAT("text|json", "Default: text"),
    LOG_LEVEL("LEVEL", "error, warn, info, debug or trace. Default: info");

    private final String parameter;
    private final String description;

    ElectFlag(String parameter, String description) {
        this.parameter = parameter;
        this.description = description;
    }

    /** What messages call the setting, for example {@code lock-delay}. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** As it is typed, for example {@code --lock-delay}. */
    public String option() {
        return "--" + key();
    }

    /** What the help calls the option's value. */
    public String parameter() {
        return parameter;
    }

    public String description() {
        return description;
    }
}
