package dev.quorumvip.agent.app.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The agent's settings. Each has a help text, and a name from which its YAML key, flag and environment variable are derived. To
 * add a setting, add a constant here, a field to {@link AgentConfig}, and its syntax to {@link Values}.
 */
public enum ConfigKey {
    DATA_DIR(
            "DIR",
            "Directory that stores the node's identity, lease state and Raft log. The agent creates the directory if needed. A node that loses this directory rejoins as a new member. Required."),
    BIND_CLUSTER(
            "HOST[:PORT]",
            "Address on which this agent listens for other agents, over TCP and UDP. The default port is 8800. The wildcard address 0.0.0.0 is not allowed. If --initial-peers or --join lists an address of this machine, that address is the default. Otherwise this option is required."),
    BIND_HTTP(
            "HOST:PORT",
            "Address on which the REST API listens. Use :9900 to listen on all addresses of this machine. Default: 127.0.0.1:9900"),
    HTTP_ACCESS(
            "WHO",
            "Who can make changes through the REST API when TLS is off, and read the headers, queries and arguments of "
                    + "health checks. 'admins' allows only these local users: root, the user who started the agent, "
                    + "and members of the group quorumvip. 'anyone' allows every client. Default: admins"),
    IFACE(
            "IF",
            "Default network interface for VIPs. 'auto' selects the interface that has the --bind-cluster address. 'none' makes this node a witness, which votes but holds no VIPs. A witness needs no Linux capabilities. Required."),
    JOIN(
            "HOST[:PORT][,...]",
            "Addresses of members of the cluster to join. The agent retries until a member answers. After the agent has joined, this option is ignored."),
    INITIAL_PEERS(
            "HOST[:PORT][,...]",
            "Addresses of all initial members of a new cluster, including this agent. List 1 to 7 addresses, preferably an odd number. These agents must start with empty data directories. The cluster is created when a majority of them can reach each other. "
                    + "Cannot be combined with --join."),
    AWAIT_FOUNDING(
            "true|false",
            "Wait for a POST /v1/cluster request that specifies which cluster to create or join. An agent that is already in a cluster does not wait. Cannot be combined with --join or --initial-peers. Default: false"),
    NODE_NAME(
            "NAME",
            "Name of this node in status output and logs. The name must be a valid DNS name. Default: the host name up to its first dot"),
    LABELS(
            "KEY=VALUE[,...]",
            "Labels of this node, such as zone=a,disk=ssd. A VIP's nodeSelector is matched against these labels. The syntax is the same as in Kubernetes."),
    ZONE_LABEL(
            "KEY",
            "Node label that identifies a node's zone. The cluster spreads its voters across the zones. Use the same value on all agents. Default: "
                    + "topology.kubernetes.io/zone"),
    MAX_VOTERS("N", "Maximum number of voting members: 1, 3, 5 or 7. Use the same value on all agents. Default: 5"),
    DRAIN_ON_STOP(
            "true|false",
            "Treat a stopping agent as drained, so that the last machine keeps serving when you stop the others one by one. The cluster then cannot start without that machine. Use the same value on all agents. Default: false"),
    DOWNGRADE_WINDOW(
            "TIME",
            "How long a downgrade remains possible after an upgrade. The time is counted from the upgrade of the last member. New features are enabled only after this time, or after 'quorumvip finish-upgrade'. Use the same value on all agents. Default: 24h"),
    ALLOW_EXEC_CHECKS(
            "true|false",
            "Allow health checks to run any program. Anyone who can define a VIP can then run programs as the agent's user. It is safer to list the permitted commands under allowed-check-commands in the configuration file. Default: false"),
    CLUSTER_SECRET_FILE(
            "FILE",
            "File that contains the secret shared by all agents of the cluster. The secret must be at least 16 bytes long. Leading and trailing white space is ignored. Without this option, the founder generates a secret. The other agents get it while the cluster is being founded, or later with --token."),
    TOKEN(
            "TOKEN",
            "Token that admits this agent to an existing cluster, as 'quorumvip members add' prints it. The agent exchanges the token for the cluster secret, which it keeps in its data directory. The secret itself also works as a token."),
    TOKEN_FILE("FILE", "File that contains the token, instead of --token."),
    TLS_CERT_FILE(
            "FILE",
            "PEM file with this agent's certificate. The certificate must be issued for the DNS name agent.quorumvip. To enable TLS for REST and Raft traffic, set this option, --tls-key-file and --tls-ca-file. The agent reloads the three files when they change."),
    TLS_KEY_FILE("FILE", "PEM file with the certificate's private key."),
    TLS_CA_FILE(
            "FILE",
            "PEM file with the CA that signed the certificates of agents and operators. The file may contain several CAs during a CA rotation."),
    FAILOVER_PROFILE(
            "PROFILE",
            "Lease timing, which determines how quickly VIPs fail over. 'fast' uses a 200ms lease, renewed every 40ms. 'balanced' uses a 500ms lease, renewed every 100ms. 'conservative' uses a 2s lease, renewed every 400ms. Default: balanced"),
    LEASE_DURATION(
            "TIME",
            "How long a lease stays valid after each renewal, from 100ms to 30s. Default: set by --failover-profile"),
    RENEW_INTERVAL(
            "TIME",
            "Time between lease renewals. The minimum is 10ms, and the maximum is one fifth of the lease duration. Default: set by --failover-profile"),
    KERNEL_FENCE(
            "MODE",
            "Whether to use the kernel fence, which blocks a VIP's traffic with nftables when the lease expires. "
                    + "If the fence cannot be armed, 'auto' runs the agent without VIPs and retries, and 'required' "
                    + "exits. 'off' holds VIPs without the fence, which is slower and less safe. Default: auto"),
    BGP_PEERS(
            "IP[,...]",
            "Addresses of the BGP routers for VIPs with 'advertise: route'. To hold such a VIP, this node needs a BGP session with one of these routers. A link-local address may name its interface, as in fe80::1%%eth1, and fe80::%%eth1 is any router on eth1. 'none' disables this check. Default: any router"),
    BGP_PORTS("PORT[,...]", "TCP ports of BGP sessions besides 179, on this node or on the routers."),
    ARP_RATE_LIMIT(
            "N",
            "Maximum number of ARP and neighbor discovery frames per second on each interface, failovers included. "
                    + "Use 12 for a switch that allows 15. The minimum is 8, and 0 means no limit. Default: 0"),
    RT_PRIORITY(
            "N",
            "Real-time priority (SCHED_RR) of the threads that renew leases, from 1 to 99. Real-time priority "
                    + "prevents late renewals on a busy machine and requires CAP_SYS_NICE. The value 0 disables "
                    + "real-time priority. The threads then run with the nice value -10, if the system permits it. "
                    + "Default: 0"),
    LOG_FORMAT("FORMAT", "Log format: text or json. Default: text"),
    LOG_LEVEL(
            "LEVEL",
            "Log level: error, warn, info, debug or trace. The level does not apply to third-party libraries. Default: info");

    private final String parameter;
    private final String description;

    ConfigKey(String parameter, String description) {
        this.parameter = parameter;
        this.description = description;
    }

    /** The prefix of the agent's environment variables. */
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

    /** The placeholder for the option's value in the help. */
    public String parameter() {
        return parameter;
    }

    /** The setting's help text. */
    public String description() {
        return description;
    }

    /** The environment variable, for example {@code QUORUMVIP_BIND_CLUSTER}. */
    public String environment() {
        return ENVIRONMENT_PREFIX + name();
    }

    /** Whether the agent cannot start without this setting. */
    public boolean required() {
        return this == DATA_DIR || this == BIND_CLUSTER || this == IFACE;
    }

    /** Whether the setting takes several values: a YAML list, or values separated by commas. */
    public boolean isList() {
        return this == JOIN || this == INITIAL_PEERS || this == LABELS || this == BGP_PEERS || this == BGP_PORTS;
    }

    /** Whether the value is a path, in which whitespace is significant. */
    boolean isPath() {
        return parameter.equals("DIR") || parameter.equals("FILE");
    }

    /** Whether the option alone, without a value, means true. */
    public boolean isSwitch() {
        return this == AWAIT_FOUNDING || this == DRAIN_ON_STOP || this == ALLOW_EXEC_CHECKS;
    }

    /** The key for a long option, if there is one. Does not match short options. */
    public static Optional<ConfigKey> ofFlag(String flag) {
        return Arrays.stream(values()).filter(key -> key.flag().equals(flag)).findFirst();
    }

    /** All YAML names, in the order of declaration. */
    static List<String> yamlNames() {
        return Arrays.stream(values()).map(ConfigKey::yaml).toList();
    }
}
