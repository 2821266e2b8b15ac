package dev.quorumvip.agent.placement.eligibility;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.placement.health.CheckRunner;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.placement.health.VipHealth;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines which VIPs this node can serve, based on their health checks, interfaces and timing, and reports to the voters. */
public final class EligibilityReporter {
    private static final Logger LOG = LoggerFactory.getLogger(EligibilityReporter.class);

    /** The maximum number of names in one log line. */
    private static final int SHOWN = 10;

    /** How long to batch interface events, because binding many VIPs causes a burst of them. */
    private static final Duration LOOK_WITHIN = Duration.ofMillis(50);

    /** How often the interfaces are checked, in case an event was missed. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** A service may take this long to return with its former role, after the agent's start or its own failure. */
    public static final Duration SERVICE_STARTS_WITHIN = Duration.ofSeconds(30);

    /** A report lists all VIPs. With this many, the results of their checks are gathered, or a burst would take quadratic time. */
    private static final int MANY = 100;

    private static final Duration GATHER = Duration.ofMillis(20);

    /** Runs health checks, and reports changes with {@link EligibilityReporter#healthChanged}. */
    @FunctionalInterface
    public interface Checks {
        /** Replaces the set of checks to run, keyed by VIP name. */
        void watch(Map<String, List<HealthCheck>> vips);

        /** Empty on a host that runs no real checks. */
        default Optional<CheckRunner> runner() {
            return Optional.empty();
        }
    }

    /** Inspects this node's interfaces. */
    @FunctionalInterface
    public interface Interfaces {
        /** The names of VIPs whose interface does not exist or cannot be used now. */
        Set<String> missingFor(Map<String, VipDefinition> vips);
    }

    /** Sends reports to the voters. */
    @FunctionalInterface
    public interface Voters {
        /** Reports which VIPs this node cannot serve. {@code upTo} is the newest definition that this node knows. */
        void tell(long sequence, long upTo, List<Inability> inabilities);
    }

    /** A definition with its number. */
    public record Defined(DefinitionNumber number, VipDefinition definition) {}

    private record Role(String vip, HealthCheck check, RoleHistory history) {}

    private final LeaseTiming timing;
    private final Checks checks;
    private final Interfaces interfaces;
    private final Voters voters;

    private final boolean witness;

    private final Alarm look;
    private final Alarm started;
    private final LongSupplier clock;
    private final long startingUntil;

    /** The role checks, by their keys. */
    private final Map<String, Role> roles = new HashMap<>();

    private final Alarm report;
    private final Map<String, VipHealth> health = new HashMap<>();
    private final Map<String, Long> failingSince = new HashMap<>();
    private SortedMap<String, Defined> definitions = new TreeMap<>();
    private Map<String, List<HealthCheck>> watched = Map.of();

    /** VIPs that are on this node's interfaces. */
    private Set<String> held = Set.of();

    /** VIPs whose definition chooses an interface. */
    private Map<String, VipDefinition> choosy = Map.of();

    private Set<String> nowhere = Set.of();
    private Map<String, InabilityReason> unadvertised = Map.of();
    private Map<String, InabilityReason> unrehearsed = Map.of();
    private Map<String, InabilityReason> unfiltered = Map.of();
    private Map<String, InabilityReason> ofUnits = Map.of();
    private long newest;
    private long sequence;

    /**
     * @param timing this node's lease timing
     * @param witness whether this node runs no checks, and so has no role
     */
    public EligibilityReporter(
            AgentLoop loop, LeaseTiming timing, Checks checks, Interfaces interfaces, Voters voters, boolean witness) {
        this.witness = witness;
        this.timing = timing;
        this.checks = checks;
        this.interfaces = interfaces;
        this.voters = voters;

        this.look = new Alarm(loop, this::look);
        this.started = new Alarm(loop, this::changed);
        this.clock = loop::now;
        this.startingUntil = loop.now() + SERVICE_STARTS_WITHIN.toNanos();
        this.report = new Alarm(loop, this::changed);
    }

    /**
     * Sets the definitions of the VIPs that this node may hold.
     *
     * @param upTo the number of the newest definition
     */
    public void learn(SortedMap<String, Defined> known, long upTo) {
        if (upTo == newest && known.equals(definitions)) {
            return;
        }
        newest = upTo;
        definitions = known;
        choosy = known.entrySet().stream()
                // The state of the node's default interface is reported in its renewals.
                .filter(vip -> vip.getValue().definition().namesInterface())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, vip -> vip.getValue().definition()));
        missesOthers();
        watch();
        changed();
    }

    /** Sets the VIPs that this node holds. Returns true if this changes which health checks apply. */
    public boolean holds(Set<String> now) {
        Set<String> before = held;
        held = now;
        boolean countsOtherwise = definitions.entrySet().stream()
                .filter(vip -> before.contains(vip.getKey()) != now.contains(vip.getKey()))
                .anyMatch(vip -> vip.getValue().definition().isProvenByHolding());
        if (countsOtherwise) {
            watch();
            changed();
        }
        return countsOtherwise;
    }

    private void watch() {
        Map<String, List<HealthCheck>> wanted = new HashMap<>();
        Map<String, Role> former = Map.copyOf(roles);
        roles.clear();
        definitions.forEach((name, defined) -> {
            List<HealthCheck> counting = defined.definition().checks(held.contains(name));
            if (!counting.isEmpty()) {
                wanted.put(name, counting);
            }
            defined.definition().weighted().forEach(check -> wanted.put(keyOf(name, check), List.of(check)));
            defined.definition().roleCheck().ifPresent(check -> {
                String key = keyOf(name, check);
                Role known = former.get(key);
                wanted.put(key, List.of(check));
                roles.put(key, new Role(name, check, known == null ? newHistory(key) : known.history));
            });
        });
        health.keySet().retainAll(wanted.keySet());
        failingSince.keySet().retainAll(wanted.keySet());
        if (!wanted.equals(watched)) {
            watched = wanted;
            checks.watch(wanted);
        }
    }

    /** The check may have run before it became a role check. */
    private RoleHistory newHistory(String key) {
        RoleHistory history = new RoleHistory(startingUntil);
        if (health.get(key) == VipHealth.PASSING) {
            history.passes();
        }
        return history;
    }

    /** Sets the VIPs for which the log has this node as one of several that may have the role. */
    public void disputed(Predicate<String> vips) {
        boolean other = false;
        for (Role role : roles.values()) {
            other |= role.history.disputed(vips.test(role.vip), clock.getAsLong());
        }
        if (other) {
            changed();
        }
    }

    /** The key for the result of a weighted check or a role check. It cannot collide with a VIP name. */
    private static String keyOf(String vip, HealthCheck check) {
        return vip + "/" + check.name();
    }

    /** Records a change in a VIP's health on this node, or in the result of a check that has its own key. */
    public void healthChanged(String vip, VipHealth now) {
        if (watched.containsKey(vip) && health.put(vip, now) != now) {
            Role role = roles.get(vip);
            if (role != null && now == VipHealth.PASSING) {
                role.history.passes();
            } else if (role != null && now == VipHealth.FAILING) {
                long at = clock.getAsLong();
                role.history.fails(
                        failingSince.getOrDefault(vip, at), role.check.timing().interval(), at);
            }
            if (watched.size() < MANY) {
                changed();
            } else {
                report.within(GATHER);
            }
        }
    }

    /** Sets the VIPs that this node cannot advertise. */
    public void cannotAdvertise(Map<String, InabilityReason> now) {
        if (!now.equals(unadvertised)) {
            unadvertised = now;
            changed();
        }
    }

    /** Sets the VIPs for which a step of a takeover fails on this node. */
    public void cannotTake(Map<String, InabilityReason> now) {
        if (!now.equals(unrehearsed)) {
            unrehearsed = now;
            changed();
        }
    }

    /** Sets the VIPs whose port filter is not in the kernel: {@code UNCHECKED} while it is being written. */
    public void cannotFilter(Map<String, InabilityReason> now) {
        if (!now.equals(unfiltered)) {
            unfiltered = now;
            changed();
        }
    }

    /** Sets the VIPs whose units this node cannot run. */
    public void cannotRunUnits(Map<String, InabilityReason> now) {
        if (!now.equals(ofUnits)) {
            ofUnits = now;
            changed();
        }
    }

    /** Records a health change, including when the checks started to fail. */
    public void healthChanged(VipChange change) {
        failingSince.remove(change.vip());
        change.failingSinceNanos()
                .filter(since -> watched.containsKey(change.vip()))
                .ifPresent(since -> failingSince.put(change.vip(), since));
        healthChanged(change.vip(), change.after());
    }

    /** When the VIP's application stopped working, by the monotonic clock; empty unless its checks fail on this node. */
    public Optional<Long> failingSince(String vip) {
        return decisiveKeys(vip)
                .flatMap(key -> Stream.ofNullable(failingSince.get(key)))
                .min((a, b) -> Long.signum(a - b));
    }

    /** The keys of the checks that must pass for this node to hold the VIP. */
    private Stream<String> decisiveKeys(String vip) {
        Stream<String> role = Stream.ofNullable(definitions.get(vip))
                .flatMap(defined -> defined.definition().roleCheck().stream())
                .map(check -> keyOf(vip, check));
        return Stream.concat(Stream.of(vip), role).filter(watched::containsKey);
    }

    /** Called when this node's interfaces or their addresses change. Bursts of changes are batched. */
    public void interfacesChanged() {
        if (!choosy.isEmpty()) {
            look.within(LOOK_WITHIN);
        }
    }

    /** Whether this node has the VIP on its interfaces. */
    public boolean isHeld(String vip) {
        return held.contains(vip);
    }

    /** Whether there is a known reason why this node cannot hold the VIP. */
    public boolean isUnable(String vip) {
        return Optional.ofNullable(definitions.get(vip))
                .flatMap(defined -> inability(vip, defined))
                .map(Inability::reason)
                .filter(why -> why != InabilityReason.UNCHECKED
                        && why != InabilityReason.LOWERED
                        && why != InabilityReason.CANNOT_ANNOUNCE
                        && why != InabilityReason.PROVIDER_FAILING)
                .isPresent();
    }

    /** A VIP's health on this node; passing if it has no checks. */
    VipHealth health(String vip) {
        return watched.containsKey(vip) ? health.getOrDefault(vip, VipHealth.UNKNOWN) : VipHealth.PASSING;
    }

    /** For each VIP with health checks here, whether they pass; empty while that is not known. */
    public Map<String, Optional<Boolean>> passing() {
        Map<String, Optional<Boolean>> passing = new HashMap<>();
        for (String vip : definitions.keySet()) {
            List<VipHealth> all = decisiveKeys(vip).map(this::health).toList();
            if (all.contains(VipHealth.FAILING)) {
                passing.put(vip, Optional.of(false));
            } else if (!all.isEmpty()) {
                passing.put(vip, all.contains(VipHealth.UNKNOWN) ? Optional.empty() : Optional.of(true));
            }
        }
        return passing;
    }

    /** Sends a report. The first one is sent only when some VIP requires eligibility reports, or cannot be taken. */
    private void changed() {
        if (sequence > 0
                || !unrehearsed.isEmpty()
                || !ofUnits.isEmpty()
                || definitions.values().stream()
                        .map(Defined::definition)
                        .anyMatch(d -> d.needsEligibility() || !d.ports().isEmpty())) {
            List<Inability> inabilities = new ArrayList<>();
            definitions.forEach((name, defined) -> {
                inability(name, defined).ifPresent(inabilities::add);
                defined.definition()
                        .roleCheck()
                        .flatMap(check -> lackOfRole(keyOf(name, check)))
                        .ifPresent(why -> inabilities.add(new Inability(defined.number(), why)));
            });
            voters.tell(++sequence, newest, inabilities);
        }
    }

    /** Empty if the role check passes. */
    private Optional<InabilityReason> lackOfRole(String key) {
        if (witness) {
            return Optional.of(InabilityReason.NO_ROLE);
        }
        return switch (health(key)) {
            case PASSING -> Optional.empty();
            case UNKNOWN -> Optional.of(InabilityReason.ROLE_UNCHECKED);
            case FAILING -> {
                RoleHistory.Failure failure =
                        Objects.requireNonNull(roles.get(key)).history.failure(clock.getAsLong());
                failure.holdsFor().ifPresent(started::within);
                yield Optional.of(failure.reason());
            }
        };
    }

    private void look() {
        if (missesOthers()) {
            changed();
        }
    }

    /** Checks the interfaces. Returns true if the set of VIPs without a usable interface has changed. */
    private boolean missesOthers() {
        Set<String> now = Set.of();
        if (!choosy.isEmpty()) {
            look.within(LOOK_AGAIN);
            now = Set.copyOf(interfaces.missingFor(choosy));
        }
        if (now.equals(nowhere)) {
            return false;
        }
        LOG.atInfo()
                .addKeyValue("vip", now.stream().sorted().limit(SHOWN).collect(Collectors.joining(" ")))
                .addKeyValue("vips", now.size())
                .log("the list of VIPs that have no usable interface on this node has changed");
        nowhere = now;
        return true;
    }

    private Optional<Inability> inability(String name, Defined defined) {
        return reason(name, defined.definition())
                .map(why -> new Inability(defined.number(), why))
                .or(() -> Optional.of(loweredBy(name, defined.definition()))
                        .filter(by -> by > 0)
                        .map(by -> new Inability(defined.number(), InabilityReason.LOWERED, by)));
    }

    private Optional<InabilityReason> reason(String name, VipDefinition definition) {
        if (!Timings.suit(definition, timing)) {
            return Optional.of(InabilityReason.OTHER_TIMING);
        }
        if (nowhere.contains(name)) {
            return Optional.of(InabilityReason.NO_INTERFACE);
        }
        if (ofUnits.containsKey(name)) {
            return Optional.of(ofUnits.get(name));
        }
        Optional<InabilityReason> filter = Optional.ofNullable(unfiltered.get(name));
        if (filter.filter(why -> why != InabilityReason.UNCHECKED).isPresent()) {
            return filter;
        }
        Optional<InabilityReason> rehearsed = Optional.ofNullable(unrehearsed.get(name));
        if (rehearsed.filter(why -> why != InabilityReason.CANNOT_ANNOUNCE).isPresent()) {
            return rehearsed;
        }
        return switch (health(name)) {
            case PASSING ->
                Optional.ofNullable(unadvertised.get(name)).or(() -> filter).or(() -> rehearsed);
            case UNKNOWN ->
                Optional.ofNullable(unadvertised.get(name))
                        .filter(why -> why != InabilityReason.PROVIDER_FAILING)
                        .or(() -> Optional.of(InabilityReason.UNCHECKED));
            case FAILING -> Optional.of(InabilityReason.UNHEALTHY);
        };
    }

    private int loweredBy(String name, VipDefinition definition) {
        return definition.weighted().stream()
                .filter(check -> health(keyOf(name, check)) == VipHealth.FAILING)
                .mapToInt(check -> -check.weight())
                .sum();
    }
}
