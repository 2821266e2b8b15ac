package dev.quorumvip.agent.model.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.model.cluster.NodeName;
import dev.quorumvip.agent.model.cluster.PackedAddresses;
import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.definition.VipDefinition.Connections;
import dev.quorumvip.agent.model.definition.VipDefinition.Draft;
import dev.quorumvip.agent.model.definition.VipDefinition.NamedTiming;
import dev.quorumvip.agent.model.definition.VipDefinition.NoneHealthyPolicy;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.api.VipSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads a definition from its JSON form, {@link VipSpec}. Rejects unknown fields and reports every problem. Accepts any
 * unambiguous form of a value; {@link DefinitionWriter} writes the canonical form. Input that one release accepts must be
 * accepted by all later releases, because it may be stored in the log.
 */
public final class DefinitionReader {
    /** A grant refers to its addresses by the bits of a long. */
    static final int MOST_ADDRESSES = 64;

    static final int MOST_LABELS = 16;
    static final int MOST_PRIORITIES = 128;
    static final int HIGHEST_PRIORITY = 1_000;
    static final int LONGEST_BURST = 20;
    static final int MOST_PORTS = 256;

    /** The maximum number of Pods that a Service may have. */
    static final int MOST_NETWORKS = 1_000;

    private static final Set<String> FIELDS = ordered(Arrays.stream(VipSpec.class.getRecordComponents())
            .map(component -> component.getName().equals("interfaceName") ? "interface" : component.getName())
            .toArray(String[]::new));

    private final List<FieldProblem> problems = new ArrayList<>();
    private final ObjectFields fields;
    private final Subnets subnets;

    private DefinitionReader(JsonNode object, Subnets subnets) {
        this.subnets = subnets;
        this.fields = ObjectFields.of(object, "", FIELDS, problems);
    }

    /** The result of reading a definition. */
    public sealed interface Reading {
        /** A valid definition. */
        record Read(VipDefinition definition) implements Reading {}

        /** An invalid definition, with at least one problem. */
        record Wrong(List<FieldProblem> problems) implements Reading {
            public Wrong {
                problems = List.copyOf(problems);
            }
        }
    }

    /** Reads a whole definition. An address without a prefix is a single address. */
    public static Reading read(JsonNode body) {
        return read(body, Subnets.NONE);
    }

    /** The same for JSON text. */
    public static Reading parse(byte[] json) throws IOException {
        return read(Json.read(json, JsonNode.class));
    }

    /** Reads a whole definition. An address without a prefix gets the prefix length of its subnet. */
    public static Reading read(JsonNode body, Subnets subnets) {
        if (!body.isObject()) {
            return new Reading.Wrong(List.of(
                    new FieldProblem("body", ProblemReason.MALFORMED_JSON, "expected a JSON object with 'addresses'")));
        }
        return new DefinitionReader(body, subnets).read();
    }

    private Reading read() {
        Draft draft = new Draft();
        int first = problems.size();
        draft.interfaceChoice = InterfaceReader.read(fields);
        int ofInterface = problems.size() - first;
        draft.addresses = addresses(draft.interfaceChoice);
        // Problems are reported in the order of the fields.
        Collections.rotate(problems.subList(first, problems.size()), -ofInterface);
        if (problems.size() == first) {
            InterfaceReader.check(fields, draft.interfaceChoice, draft.addresses);
        }
        draft.nodes = fields.nodeNames("nodes");
        draft.nodeSelector = fields.labels("nodeSelector", MOST_LABELS);
        draft.priorities = priorities();
        draft.preemption = preemption();
        draft.antiAffinity = antiAffinity();
        draft.healthChecks = healthChecks(draft.addresses);
        draft.ifNoneHealthy =
                fields.word("ifNoneHealthy", NoneHealthyPolicy.class).orElse(draft.ifNoneHealthy);
        draft.announcement = announcement(draft.announcement);
        draft.conflictPolicy =
                fields.word("conflictPolicy", ConflictPolicy.class).orElse(draft.conflictPolicy);
        draft.failoverProfile = fields.word("failoverProfile", NamedTiming.class);
        draft.onQuorumLoss = fields.word("onQuorumLoss", QuorumLossPolicy.class).orElse(draft.onQuorumLoss);
        draft.paused = fields.flag("paused").orElse(draft.paused);
        draft.lockDelay =
                fields.duration("lockDelay", Duration.ZERO, Duration.ofHours(1)).orElse(draft.lockDelay);
        draft.owner = owner();
        draft.gateways = fields.text("gateway", ProblemReason.INVALID_VALUE, Gateways::parse)
                .orElse(draft.gateways);
        draft.ports = new TreeSet<>(list(fields, "ports", MOST_PORTS, Port::parse));
        draft.egress = egress();
        draft.advertise = fields.word("advertise", Advertise.class).orElse(draft.advertise);
        if (draft.advertise == Advertise.ROUTE && draft.addresses.stream().anyMatch(a -> a.ip().isLinkLocalAddress())) {
            fields.problem("advertise", ProblemReason.INVALID_VALUE, "a link-local address cannot be routed");
        }
        draft.connections = fields.word("connections", Connections.class).orElse(draft.connections);
        return problems.isEmpty() ? new Reading.Read(draft.done()) : new Reading.Wrong(problems);
    }

    private List<VipAddress> addresses(InterfaceChoice where) {
        if (fields.has("address") && fields.has("addresses")) {
            fields.problem("address", ProblemReason.INVALID_VALUE, "give 'address' or 'addresses', not both");
            return List.of();
        }
        if (!fields.has("address") && !fields.has("addresses")) {
            fields.problem("address", ProblemReason.MISSING_FIELD, "'address' is missing");
            return List.of();
        }
        if (fields.has("address")) {
            return fields.text("address").flatMap(text -> address("address", text, where)).stream()
                    .toList();
        }
        if (fields.isEmptyList("addresses")) {
            fields.problem(
                    "addresses", ProblemReason.MISSING_FIELD, "'addresses' is empty; specify at least one address");
        }
        List<VipAddress> addresses = new ArrayList<>();
        fields.texts("addresses", MOST_ADDRESSES)
                .forEach((i, text) -> address("addresses[" + i + "]", text, where)
                        .ifPresent(address -> {
                            if (addresses.stream().anyMatch(other -> other.ip().equals(address.ip()))) {
                                fields.problem(
                                        "addresses[" + i + "]",
                                        ProblemReason.INVALID_VALUE,
                                        "'" + text + "' is given twice");
                            }
                            addresses.add(address);
                        }));
        fields.check(
                PackedAddresses.pack(addresses).length <= PackedAddresses.MOST_BYTES,
                "addresses",
                "these IPv6 addresses do not fit in one datagram between agents. "
                        + "Sort them by subnet so that they compress better, or split them between two virtual IPs");
        return addresses;
    }

    private Optional<VipAddress> address(String name, String text, InterfaceChoice where) {
        try {
            return Optional.of(VipAddressText.parse(text, where, subnets));
        } catch (VipAddressException e) {
            fields.problem(name, e.reason(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private SortedMap<String, Integer> priorities() {
        SortedMap<String, Integer> byName = fields.integerMap("priorities", MOST_PRIORITIES, 0, HIGHEST_PRIORITY);
        byName.keySet().stream()
                .filter(name -> !NodeName.isOne(name))
                .forEach(name -> fields.problem(
                        "priorities." + ObjectFields.shown(name),
                        ProblemReason.INVALID_NAME,
                        "'" + ObjectFields.shown(name) + "' is not a node name: " + NodeName.RULE));
        return byName;
    }

    private Optional<String> antiAffinity() {
        Optional<String> group = fields.token("antiAffinity");
        group.flatMap(text -> VipName.problemOf("antiAffinity", text))
                .ifPresent(problem -> fields.problem("antiAffinity", problem.reason(), problem.message()));
        return group;
    }

    private enum PreemptionMode {
        NEVER,
        ALWAYS,
        DELAYED
    }

    private Preemption preemption() {
        Optional<ObjectFields> given = fields.object("preemption", ordered("mode", "delay"));
        if (given.isEmpty()) {
            return new Preemption.Never();
        }
        ObjectFields inner = given.get();
        Optional<PreemptionMode> mode = inner.word("mode", PreemptionMode.class);
        Optional<Duration> delay = inner.duration("delay", Duration.ofMillis(100), Duration.ofHours(24));
        if (!inner.has("mode")) {
            inner.problem(
                    "mode", ProblemReason.MISSING_FIELD, "'mode' is missing; valid values are never, always, delayed");
        }
        boolean delayed = mode.filter(m -> m == PreemptionMode.DELAYED).isPresent();
        if (delayed && !inner.has("delay")) {
            inner.problem(
                    "delay",
                    ProblemReason.MISSING_FIELD,
                    "'delay' is missing; the mode 'delayed' requires a delay such as 30s");
        } else if (mode.isPresent() && !delayed && inner.has("delay")) {
            inner.problem("delay", ProblemReason.INVALID_VALUE, "'delay' is allowed only with the mode 'delayed'");
        }
        return switch (mode.orElse(PreemptionMode.NEVER)) {
            case NEVER -> new Preemption.Never();
            case ALWAYS -> new Preemption.Always();
            case DELAYED -> delay.<Preemption>map(Preemption.After::new).orElse(new Preemption.Never());
        };
    }

    private List<HealthCheck> healthChecks(List<VipAddress> addresses) {
        JsonNode given = fields.raw("healthChecks");
        if (given == null || given.isNull()) {
            return List.of();
        }
        List<FieldProblem> wrong = new ArrayList<>();
        List<HealthCheck> checks = HealthCheckReader.read(given, "healthChecks", wrong);
        wrong.forEach(problem -> fields.problem(problem.field(), ProblemReason.INVALID_VALUE, problem.message()));
        checks.stream()
                .filter(check -> check.weight() != 0 || check.isRole())
                .filter(check -> addresses.stream().anyMatch(address -> check.asks(address.ip())))
                .forEach(check -> fields.problem(
                        "healthChecks",
                        ProblemReason.INVALID_VALUE,
                        "the check '" + check.name() + "' cannot "
                                + (check.isRole() ? "stand for a role" : "have a weight")
                                + ". It connects to the virtual IP itself, so it runs only on the holder. "
                                + (check.isRole() ? "Check a local address instead" : "Remove the weight")));
        return checks;
    }

    private AnnouncementSchedule announcement(AnnouncementSchedule usual) {
        return fields.object("announcement", ordered("count", "interval", "refresh"))
                .map(inner -> new AnnouncementSchedule(
                        inner.integer("count", 1, LONGEST_BURST).orElse(usual.burstCount()),
                        inner.duration("interval", Duration.ofMillis(10), Duration.ofSeconds(10))
                                .orElse(usual.burstInterval()),
                        inner.duration("refresh", Duration.ofSeconds(1), Duration.ofHours(1))
                                .orElse(usual.refreshInterval())))
                .orElse(usual);
    }

    private Optional<Owner> owner() {
        Optional<String> id = fields.text("owner").filter(text -> {
            Optional<String> problem = Owner.problemOf(text);
            problem.ifPresent(message -> fields.problem("owner", ProblemReason.INVALID_VALUE, message));
            return problem.isEmpty();
        });
        Optional<Long> generation = fields.wholeNumber("ownerGeneration", 0, Long.MAX_VALUE);
        if (fields.has("owner") != fields.has("ownerGeneration")) {
            String missing = fields.has("owner") ? "ownerGeneration" : "owner";
            fields.problem(
                    missing,
                    ProblemReason.MISSING_FIELD,
                    "'" + missing + "' is missing: 'owner' and 'ownerGeneration' must be set together");
        }
        Optional<Owner.Kind> kind = fields.word("ownerKind", Owner.Kind.class);
        fields.check(kind.isEmpty() || fields.has("owner"), "ownerKind", "'ownerKind' is allowed only with 'owner'");
        return id.flatMap(known -> generation.map(version -> new Owner(known, version, kind)));
    }

    private Egress egress() {
        Optional<ObjectFields> given = fields.object("egress", ordered("from", "except"));
        given.ifPresent(inner -> inner.require("from")
                .check(
                        !inner.isEmptyList("from"),
                        "from",
                        "'from' is empty: list at least one source network, or omit 'egress'"));
        return given.map(inner -> new Egress(
                        list(inner, "from", MOST_NETWORKS, Network::parse),
                        list(inner, "except", MOST_NETWORKS, Network::parse)))
                .orElse(Egress.NONE);
    }

    private static <T> List<T> list(ObjectFields fields, String name, int most, Function<String, T> read) {
        List<T> all = new ArrayList<>();
        fields.scalars(name, most)
                .forEach((i, text) -> fields.understood(
                                name + "[" + i + "]", ProblemReason.INVALID_VALUE, ScalarText.trim(text), read)
                        .ifPresent(all::add));
        return all;
    }

    /** Preserves the order of the names, for error messages. */
    static Set<String> ordered(String... names) {
        return new LinkedHashSet<>(List.of(names));
    }
}
