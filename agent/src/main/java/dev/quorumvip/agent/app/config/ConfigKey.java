package dev.quorumvip.agent.app.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Every setting of the agent, with its one name in three spellings, YAML key, flag and environment variable, and what the
 * help says of it. To add one, give it a line here, a field in {@link AgentConfig}, and its syntax in {@link Values}.
 */
public enum ConfigKey {
    DATA_DIR(
            "DIR",
            "Directory for the agent's identity, promises and log; created if it does not exist. Required. A node that loses this directory comes back as a new member."),
    BIND_CLUSTER(
            "HOST[:PORT]",
            "This agent's address for the other agents, TCP and UDP; the default port is 8800. Not 0.0.0.0, because the other agents connect to it. Default: the address in --initial-peers or "
                    + "--join that belongs to this machine. Required if neither lists such an address."),
    BIND_HTTP(
            "HOST:PORT",
            "Where the REST endpoints listen; :9900 for all addresses of this machine. Default: 127.0.0.1:9900"),
    HTTP_ACCESS(
            "WHO",
            "Who may make changes through REST without TLS, and read the headers of health checks. admins: root, "
                    + "the agent's user and the group quorumvip, on this machine. anyone: every client. "
                    + "Default: anyone; 'init' and 'join' write admins"),
    IFACE(
            "IF",
            "The interface for VIPs that name none, or 'auto' for the one with the address of "
                    + "--bind-cluster. 'none': this node only votes, holds no VIPs and needs no capabilities. "
                    + "Required."),
    JOIN(
            "HOST[:PORT][,...]",
            "Members of the cluster to join. The agent asks until one answers, and ignores this option once it "
                    + "has joined."),
    INITIAL_PEERS(
            "HOST[:PORT][,...]",
            "All founders of a new cluster, this agent included; 1 to 7, preferably an odd number. The "
                    + "cluster is founded once a majority of them see each other with empty data directories. "
                    + "Cannot be combined with --join."),
    AWAIT_FOUNDING(
            "true|false",
            "Until the agent is in a cluster, wait for POST /v1/cluster to specify which cluster to found or join. Cannot be combined with --join and --initial-peers. Default: false"),
    NODE_NAME(
            "NAME",
            "This machine's name in status and logs, a DNS label or labels joined by dots. Default: the host name up to its first dot"),
    LABELS(
            "KEY=VALUE[,...]",
            "Labels of this machine, for the nodeSelector of VIPs, in Kubernetes' syntax: " + "zone=a,disk=ssd"),
    ZONE_LABEL(
            "KEY",
            "Spread voters over the values of this label. Use the same value on all agents. Default: "
                    + "topology.kubernetes.io/zone"),
    MAX_VOTERS("N", "How many members vote at most: 1, 3, 5 or 7. Use the same value on all agents. Default: 5"),
    DOWNGRADE_WINDOW(
            "TIME",
            "How long after the last restart of a member you can still go back to the former release. "
                    + "New features work only after this time. Use the same value on all agents. Default: 5m"),
    ALLOW_EXEC_CHECKS(
            "true|false",
            "Let health checks run any program as the agent's user, so that anyone who may set a VIP can run any program. Prefer listing "
                    + "the commands under allowed-check-commands in the YAML file. Default: false"),
    CLUSTER_SECRET_FILE(
            "FILE",
            "File with the secret that all agents of the cluster share, at least 16 bytes; white space "
                    + "at both ends is ignored. Without a secret, anybody who can send to the cluster port can "
                    + "take the VIPs."),
    TLS_CERT_FILE(
            "FILE",
            "PEM file with this agent's certificate, for the DNS name agent.quorumvip. Together with "
                    + "--tls-key-file and --tls-ca-file it turns on TLS for REST and for the Raft log. The files "
                    + "are read again when they change."),
    TLS_KEY_FILE("FILE", "PEM file with the certificate's private key."),
    TLS_CA_FILE(
            "FILE",
            "PEM file with the CA that signed the certificates of agents and operators. The file may contain several CAs during a CA rotation."),
    FAILOVER_PROFILE(
            "PROFILE",
            "How soon VIPs of a dead machine move. fast: lease 200ms, renewed every 40ms. balanced: "
                    + "500ms, 100ms. conservative: 2s, 400ms. Default: balanced"),
    LEASE_DURATION(
            "TIME", "How long a lease lasts after its renewal, 100ms to 30s. Default: set by --failover-profile"),
    RENEW_INTERVAL(
            "TIME",
            "How often leases are renewed, 10ms to a fifth of the lease duration. Default: set by --failover-profile"),
    KERNEL_FENCE(
            "MODE",
            "auto: enforce the end of a lease in the kernel, with nftables; without nftables, failover takes longer. required: refuse to start without nftables. off: do not use nftables. Default: auto"),
    BGP_PEERS(
            "IP[,...]",
            "The routers whose BGP sessions count for VIPs with 'advertise: route'. 'none': this machine needs "
                    + "no session. Default: all sessions"),
    RT_PRIORITY(
            "N",
            "1 to 99: run the threads that keep leases with real-time priority (SCHED_RR), so that a "
                    + "busy machine does not delay them. Needs CAP_SYS_NICE. Default: 0, which uses nice -10 where allowed"),
    LOG_FORMAT("FORMAT", "text or json. Default: text"),
    LOG_LEVEL("LEVEL", "error, warn, info, debug or trace, for the agent and not its libraries. Default: info");

    private final String parameter;
    private final String description;

    ConfigKey(String parameter, String description) {
        this.parameter = parameter;
        this.description = description;
    }

    /** What an environment variable of ours begins with. */
    static final String ENVIRONMENT_PREFIX = "QUORUMVIP_";

    /** The name in the YAML file and in messages, for example {@code bind-cluster}. */
    public String yaml() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The command line option, for example {@code --bind-cluster}. */
    public String flag() {
        return "--" + yaml();
    }

    /** The option's short name, for example {@code -d}, if it has one. */
    public Optional<String> shortFlag() {
        return this == DATA_DIR || this == IFACE || this == JOIN
                ? Optional.of("-" + yaml().charAt(0))
                : Optional.empty();
    }

    /** What the help calls the option's value. */
    public String parameter() {
        return parameter;
    }

    /** What the help says of it. */
    public String description() {
        return description;
    }

    /** The environment variable, for example {@code QUORUMVIP_BIND_CLUSTER}. */
    public String environment() {
        return ENVIRONMENT_PREFIX + name();
    }

    /** Whether the agent cannot start without it. */
    public boolean required() {
        return this == DATA_DIR || this == BIND_CLUSTER || this == IFACE;
    }

    /** Whether it takes several values: a YAML list, or values separated by commas. */
    public boolean isList() {
        return this == JOIN || this == INITIAL_PEERS || this == LABELS || this == BGP_PEERS;
    }

    /** Whether its value is a path, in which spaces count. */
    boolean isPath() {
        return parameter.equals("DIR") || parameter.equals("FILE");
    }

    /** Whether the option alone, without a value, means true. */
    public boolean isSwitch() {
        return this == AWAIT_FOUNDING || this == ALLOW_EXEC_CHECKS;
    }

    /** The key of that option, if there is one. Short options are not found. */
    public static Optional<ConfigKey> ofFlag(String flag) {
        return Arrays.stream(values()).filter(key -> key.flag().equals(flag)).findFirst();
    }

    /** All YAML names, in the order of declaration. */
    static List<String> yamlNames() {
        return Arrays.stream(values()).map(ConfigKey::yaml).toList();
    }
}
