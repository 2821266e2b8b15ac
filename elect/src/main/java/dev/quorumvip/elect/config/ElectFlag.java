package dev.quorumvip.elect.config;

import java.util.Locale;

/** Every option of {@code quorumvip elect}, and what its help says. To add one, give it a line here. */
public enum ElectFlag {
    VIP_MANAGER_CONFIG(
            "FILE",
            "vip-manager's YAML file. The command reads dcs-type, dcs-endpoints, trigger-key, "
                    + "trigger-value and consul-token. With --bind, the command also reads ip, netmask and interface."
                    + " Default: /etc/vip-manager.yml, or else /etc/default/vip-manager.yml"),
    ENV_FILE(
            "FILE",
            "File with Consul's environment variables, one NAME=VALUE per line. Variables "
                    + "that are already set in the environment override the file."),
    CHECK_ID(
            "ID",
            "The ID of a health check that is registered with the Consul agent. While the check fails, this machine "
                    + "cannot be the leader."),
    CHECK_URL(
            "URL",
            "A URL for the Consul agent to check. This machine can be the leader only while the URL "
                    + "returns a 2xx status. The Consul ACL token needs service:write on \"quorumvip-elect\"."),
    CHECK_INTERVAL("DURATION", "How often the Consul agent checks --check-url. Default: 2s"),
    TTL(
            "DURATION",
            "The TTL of the Consul session, from 10s to 24h. The session is"
                    + " renewed after half of the TTL. Default: 10s"),
    LOCK_DELAY(
            "DURATION",
            "How long the lock stays unavailable after the leader's session ends unexpectedly. The range is 0s to "
                    + "60s. With --bind, the minimum is 1s. Use the same value on all machines. Default: 1s"),
    LIVENESS_TTL(
            "DURATION",
            "How long the Consul agent waits for a heartbeat from this process before ending the session. The value "
                    + "0 disables the heartbeat check. Without the check, a killed process keeps the lock for up to "
                    + "twice the TTL. The Consul ACL token needs service:write on \"quorumvip-elect\". Default: the value "
                    + "of --ttl"),
    ADDR(
            "URL",
            "Consul's address, such as https://127.0.0.1:8501. This option overrides "
                    + "dcs-endpoints. If possible, use the Consul agent on this machine."),
    TOKEN("TOKEN", "The ACL token. Prefer --token-file, because other users can see this option in the process list."),
    TOKEN_FILE("FILE", "A file with the ACL token. The file is read again for each request."),
    HOSTNAME(
            "NAME",
            "The name that the leader writes to the Consul key. By default, the name comes from the "
                    + "setting 'trigger-value' in vip-manager's file. Without that setting, the short host name "
                    + "is used."),
    /** It takes no value, and is {@code true} if it was given. */
    BIND("", "Add the VIP to the interface directly. Do not run vip-manager at the same time."),
    KERNEL_FENCE(
            "auto|required|off",
            "Whether to use the kernel fence with --bind. The fence uses nftables to block the VIP"
                    + " when the lease expires, even if this process hangs. Unless it is off, the elector exits if the fence"
                    + " cannot be armed. Default: auto"),
    BIND_HTTP("HOST:PORT", "Serve /livez, /readyz and /metrics on this address. Default: off"),
    LOG_FORMAT("text|json", "The log format. Default: text"),
    LOG_LEVEL("LEVEL", "The log level: error, warn, info, debug or trace. Default: info");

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
