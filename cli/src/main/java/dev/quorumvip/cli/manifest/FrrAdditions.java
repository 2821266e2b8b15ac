package dev.quorumvip.cli.manifest;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the FRR commands that add routed VIPs to what an existing configuration announces. FRR allows one
 * {@code redistribute} line per source and address family, so each line gets a route map that permits the agent's routes and
 * treats all other routes as before.
 */
final class FrrAdditions {
    private static final String OPTION = "--existing";
    private static final String OURS = "QUORUMVIP-";

    /** Marks the agent's routes for outbound route maps. Tags do not leave the machine. */
    private static final String TAG = "810081";

    private static final Pattern ROUTER =
            Pattern.compile("router bgp ([0-9.]+)(?: vrf default)?(?: as-notation \\S+)?");
    private static final Pattern FAMILY = Pattern.compile("address-family (\\S+)(?: unicast)?");
    private static final Pattern REDISTRIBUTE = Pattern.compile("redistribute (connected|kernel)( .*)?");
    private static final Pattern MAP = Pattern.compile(".* route-map (\\S+).*");
    private static final Pattern OUTBOUND =
            Pattern.compile("neighbor \\S+ (route-map|prefix-list|filter-list|distribute-list) (\\S+) out");
    private static final Pattern ENTRY = Pattern.compile("route-map (\\S+) (?:permit|deny) ([0-9]{1,5})");

    /** The options of each line, by family and source, such as {@code ipv4-connected}. */
    private final Map<String, String> redistributed = new HashMap<>();

    private final Set<String> outboundMaps = new TreeSet<>();
    private final Map<String, Integer> firstEntries = new HashMap<>();
    private final Set<String> permitOurs = new TreeSet<>();
    private final SetupProblems problems;
    private String localAs = "";

    private FrrAdditions(SetupProblems problems) {
        this.problems = problems;
    }

    /** Returns the commands to add to a configuration. The result must not be used if problems were reported. */
    static String to(String configuration, TemplateValues values, SetupProblems problems) {
        FrrAdditions additions = new FrrAdditions(problems);
        additions.read(configuration);
        if (additions.localAs.isEmpty()) {
            problems.add(
                    OPTION,
                    "has no 'router bgp' in the default VRF. To add BGP sessions too, specify --local-as, --peer and "
                            + "--peer-as instead");
        }
        return additions.commands(values.with("local-as", additions.localAs).with("tag", TAG));
    }

    private void read(String configuration) {
        boolean inRouter = false;
        String family = "";
        String map = "";
        for (String written : configuration.lines().toList()) {
            String line = written.strip().replaceAll("\\s+", " ");
            Matcher entry = ENTRY.matcher(line);
            if (entry.matches()) {
                map = entry.group(1);
                firstEntries.merge(map, Integer.valueOf(entry.group(2)), Math::min);
            } else if (line.equals("match tag " + TAG)) {
                permitOurs.add(map);
            } else if (line.startsWith("router ")) {
                Matcher router = ROUTER.matcher(line);
                inRouter = router.matches();
                localAs = inRouter ? router.group(1) : localAs;
                family = "ipv4";
            } else if (line.startsWith("address-family ")) {
                Matcher unicast = FAMILY.matcher(line);
                family = unicast.matches() ? unicast.group(1) : "";
            } else if (line.equals("exit-address-family")) {
                family = "ipv4";
            } else if (inRouter && family.startsWith("ipv")) {
                readInFamily(family, line);
            }
        }
    }

    private void readInFamily(String family, String line) {
        Matcher redistribute = REDISTRIBUTE.matcher(line);
        Matcher outbound = OUTBOUND.matcher(line);
        if (redistribute.matches()) {
            redistributed.put(family + "-" + redistribute.group(1), line);
            if (line.contains(" metric ")) {
                problems.add(
                        OPTION, "'" + line + "' overwrites the metric of virtual IPs: set the metric in a route map");
            }
        } else if (outbound.matches() && outbound.group(1).equals("route-map")) {
            outboundMaps.add(outbound.group(2));
        } else if (outbound.matches()) {
            problems.warn(OPTION, "'" + line + "' must permit the virtual IPs: add them to that list");
        }
    }

    /** Route maps are defined before their use, because FRR denies all routes for a missing one. */
    private String commands(TemplateValues values) {
        StringBuilder commands = new StringBuilder();
        outboundMaps.forEach(map -> commands.append(outbound(map, values)));
        for (String family : List.of("ipv4", "ipv6")) {
            boolean four = family.equals("ipv4");
            TemplateValues ofFamily = values.with("family", family)
                    .with("ip", four ? "ip" : "ipv6")
                    .with("host-routes", four ? "0.0.0.0/0 ge 32" : "::/0 ge 128");
            commands.append(redistribution("connected", ofFamily)).append(redistribution("kernel", ofFamily));
        }
        return commands.toString();
    }

    private String outbound(String map, TemplateValues values) {
        int first = firstEntries.getOrDefault(map, 10);
        if (permitOurs.contains(map) || map.startsWith(OURS)) {
            return "";
        } else if (first == 1) {
            problems.add(OPTION, "the outbound route map " + map + " has no room before its entry 1: renumber it");
        }
        return values.with("map", map)
                .with("sequence", Integer.toString(first - 1))
                .fill("frr-outbound.conf");
    }

    private String redistribution(String source, TemplateValues ofFamily) {
        String key = ofFamily.get("family") + "-" + source;
        String line = redistributed.get(key);
        TemplateValues values = ofFamily.with("source", source)
                .with("map", OURS + key)
                .with("others", line == null ? "deny" : "permit");
        Matcher own = MAP.matcher(String.valueOf(line));
        if (own.matches()) {
            if (own.group(1).equals(OURS + key)) {
                return "";
            }
            values = values.with("own-map", own.group(1));
        }
        return values.fill("frr-" + source + ".conf") + values.fill("frr-redistribute.conf");
    }
}
