package dev.quorumvip.cli.manifest;

import dev.quorumvip.agent.model.cluster.AddressSyntax;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.serving.route.BgpPeer;
import dev.quorumvip.agent.serving.route.BgpPeers;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a routing daemon's configuration. All stay text, so that all problems can be reported together. */
final class BgpOptions {
    /** RFC 7300 reserves the last number. */
    private static final long HIGHEST_AS = 4_294_967_294L;

    private static final int LONGEST_TIMER = 65_535;

    /** What both daemons read without escapes, up to TCP_MD5SIG_MAXKEYLEN of {@code linux/tcp.h}. */
    private static final Pattern PASSWORD = Pattern.compile("[!-~&&[^\"\\\\]]{1,80}");

    @Option(
            names = "--local-as",
            paramLabel = "AS",
            description = "The AS number of this machine. Use the same number on all machines, because routers "
                    + "compare the route metric (MED) only between routes from the same AS. Required.")
    private @Nullable String localAs;

    @Option(
            names = "--peer",
            split = ",",
            paramLabel = "IP",
            description = "A router's address. May be repeated. IPv4 addresses are announced to IPv4 peers, and IPv6 "
                    + "addresses to IPv6 peers. Link-local peers get both: write fe80::1%%eth1, or fe80::%%eth1 for "
                    + "the unnumbered router on eth1. Required.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--peer-as",
            split = ",",
            paramLabel = "AS",
            description = "The AS number of the routers. Specify one number for all peers, or one number per "
                    + "--peer in the same order. If the number equals --local-as, the session uses iBGP. "
                    + "Required.")
    private List<String> peerAs = new ArrayList<>();

    @Option(
            names = "--router-id",
            paramLabel = "IPV4",
            description = "This machine's BGP identifier. Required if the machine has no IPv4 address. Default: "
                    + "the routing daemon chooses one of the machine's IPv4 addresses")
    private @Nullable String routerId;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file that contains the TCP MD5 password for the BGP sessions.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--bfd",
            description = "Use BFD. Failover needs BFD only if the machines have different AS numbers.")
    private boolean bfd;

    @Option(names = "--multihop", description = "Allow peers that are not in a directly connected subnet.")
    private boolean multihop;

    @Option(
            names = "--hold-time",
            paramLabel = "DURATION",
            description = "The time after which a silent session ends, at least 3s. Default: 90s")
    private String holdTime = "90s";

    @Option(
            names = "--keepalive-time",
            paramLabel = "DURATION",
            description = "The time between keepalives, at most a third of the hold time. With more than 1s, the "
                    + "agent pings the routers to notice a dead uplink. Default: 1s")
    private String keepaliveTime = "1s";

    @Option(names = "--peer-port", paramLabel = "PORT", description = "The routers' TCP port. Default: 179")
    private @Nullable String peerPort;

    @Option(
            names = "--local-port",
            paramLabel = "PORT",
            description = "The TCP port on which this machine's daemon listens. Default: 179")
    private @Nullable String localPort;

    /** The values that all peers share; of no use if there were problems. */
    TemplateValues shared(SetupProblems problems) {
        Map<String, String> values = new HashMap<>();
        if (localAs == null) {
            problems.add("--local-as", "is required: specify the AS number of this machine, such as 65001");
        } else {
            values.put("local-as", as("--local-as", localAs, problems));
        }
        if (routerId != null) {
            read("--router-id", routerId, IpText::parse, problems).ifPresent(id -> {
                if (!(id instanceof Inet4Address) || id.isAnyLocalAddress()) {
                    problems.add(
                            "--router-id",
                            "must be an IPv4 address other than 0.0.0.0. Choose any address that no other BGP "
                                    + "router uses as its ID");
                }
                values.put("router-id", IpText.of(id));
            });
        } else if (!peers.isEmpty() && peers.stream().allMatch(peer -> peer.contains(":"))) {
            problems.warn("--router-id", "is needed if this machine has no IPv4 address");
        }
        if (passwordFile != null) {
            values.put("password", password(passwordFile, problems));
        }
        if (bfd && multihop) {
            problems.add(
                    "--bfd",
                    "cannot be combined with --multihop: BFD works only with peers in a directly connected subnet");
        } else if (bfd || multihop) {
            values.put(bfd ? "bfd" : "multihop", "");
        }
        timers(values, problems);
        port("peer-port", peerPort, values, problems);
        port("local-port", localPort, values, problems);
        return new TemplateValues(values);
    }

    /** RFC 4271 §4.2 and §4.4. */
    private void timers(Map<String, String> values, SetupProblems problems) {
        Optional<Long> hold = read("--hold-time", holdTime, text -> seconds(text, 3), problems);
        Optional<Long> keepalive = read("--keepalive-time", keepaliveTime, text -> seconds(text, 1), problems);
        if (hold.isPresent() && keepalive.isPresent()) {
            if (keepalive.get() * 3 > hold.get()) {
                problems.add("--keepalive-time", "must be at most a third of the hold time, " + hold.get() + "s");
            }
            values.put("hold-time", hold.get().toString());
            values.put("keepalive-time", keepalive.get().toString());
        }
    }

    private static long seconds(String text, int least) {
        Duration time = DurationText.parse(text);
        if (time.toNanosPart() != 0 || time.toSeconds() < least || time.toSeconds() > LONGEST_TIMER) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a whole number of seconds from " + least + " to " + LONGEST_TIMER);
        }
        return time.toSeconds();
    }

    private static void port(String name, @Nullable String text, Map<String, String> values, SetupProblems problems) {
        Optional.ofNullable(text)
                .flatMap(given -> read("--" + name, given, AddressSyntax::port, problems))
                .filter(port -> port != BgpPeers.PORT)
                .ifPresent(port -> {
                    values.put(name, port.toString());
                    problems.warn("--" + name, "add " + port + " to the agent's setting bgp-ports");
                });
    }

    /** The values for each peer, including the shared ones. */
    List<TemplateValues> peers(TemplateValues shared, SetupProblems problems) {
        if (peers.isEmpty()) {
            problems.add("--peer", "is required: specify a router's address, such as 192.0.2.1");
        }
        if (peerAs.isEmpty()) {
            problems.add("--peer-as", "is required: specify the routers' AS number, such as 65000");
        } else if (peerAs.size() > 1 && peerAs.size() != peers.size()) {
            problems.add(
                    "--peer-as",
                    "has " + peerAs.size()
                            + " numbers: specify one number for all peers, or one number for each --peer");
        }
        List<String> numbers =
                peerAs.stream().map(text -> as("--peer-as", text, problems)).toList();
        List<BgpPeer> routers = routers(problems);
        List<TemplateValues> all = new ArrayList<>();
        for (int i = 0; i < routers.size() && problems.isEmpty(); i++) {
            String number = numbers.get(numbers.size() == 1 ? 0 : i);
            TemplateValues peer = valuesOf(routers.get(i), shared)
                    .with("number", Integer.toString(i + 1))
                    .with("peer-as", number);
            all.add(number.equals(shared.get("local-as")) ? peer : peer.with("external", ""));
        }
        return all;
    }

    private TemplateValues valuesOf(BgpPeer router, TemplateValues shared) {
        String address = IpText.of(router.ip());
        TemplateValues values = bfd || router.isLinkLocal() ? shared.with("direct", "") : shared;
        if (router.link().isEmpty()) {
            return values.with("peer", address)
                    .with("address", address)
                    .with(router.ip() instanceof Inet4Address ? "ipv4" : "ipv6", "")
                    .with("extended", "");
        }
        values = values.with("interface", router.link().get())
                .with("link-local", "")
                .with("ipv4", "")
                .with("ipv6", "")
                .with("extended", " extended next hop;");
        return router.isUnnumbered()
                ? values.with("peer", router.link().get()).with("unnumbered", "")
                : values.with("peer", address).with("address", address);
    }

    private List<BgpPeer> routers(SetupProblems problems) {
        List<BgpPeer> routers = new ArrayList<>();
        for (String text : peers) {
            read("--peer", text, BgpPeer::parse, problems).ifPresent(router -> {
                InetAddress ip = router.ip();
                if (ip.isAnyLocalAddress() || ip.isMulticastAddress() || ip.isLoopbackAddress()) {
                    problems.add("--peer", text + " is not the address of another machine");
                } else if (router.isLinkLocal() && router.link().isEmpty()) {
                    problems.add("--peer", text + " is link-local: add its interface, as in " + text + "%eth1");
                } else if (router.isLinkLocal() && multihop) {
                    problems.add("--multihop", "cannot be combined with the link-local peer " + text);
                } else if (routers.contains(router)) {
                    problems.add("--peer", text + " is given twice");
                }
                routers.add(router);
            });
        }
        return routers;
    }

    private static <T> Optional<T> read(
            String option, String text, Function<String, T> syntax, SetupProblems problems) {
        try {
            return Optional.of(syntax.apply(text.strip()));
        } catch (IllegalArgumentException e) {
            problems.add(option, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static String as(String option, String text, SetupProblems problems) {
        long number = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
        if (number < 1 || number > HIGHEST_AS) {
            problems.add(option, "'" + text + "' is not an AS number from 1 to " + HIGHEST_AS);
        }
        return Long.toString(number);
    }

    private static String password(Path file, SetupProblems problems) {
        try {
            String password = SavedText.read(file).strip();
            if (!PASSWORD.matcher(password).matches()) {
                problems.add(
                        "--password-file",
                        file + " must contain 1 to 80 ASCII characters, without spaces, double quotes or backslashes");
            }
            return password;
        } catch (IOException e) {
            problems.add("--password-file", file + " cannot be read: " + FileErrors.cause(e));
            return "";
        }
    }
}
