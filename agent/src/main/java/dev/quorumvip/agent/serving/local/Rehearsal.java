package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly takes the {@linkplain RehearsalStep steps} of a takeover without serving anything, and reports the VIPs that this node
 * could not take (docs/adr/0014-node-table-and-rehearsals.md). Must be used on the loop.
 *
 * <ul>
 *   <li>After a step has failed or been too slow three times in a row, it counts as failing.
 *   <li>After the kernel refuses a step that has never passed, it counts as failing immediately.
 *   <li>After a step passes once, it no longer counts as failing.
 * </ul>
 */
final class Rehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration WHILE_FAILING = Duration.ofSeconds(5);
    private static final int TRIES = 3;

    /** All tries end within the shortest backoff, so a VIP that this node has just failed to bind does not return to it. */
    private static final Duration RETRY = Duration.ofMillis(300);

    private static final String FINDING = "rehearsal/";

    /**
     * @param error the kernel's message, if any
     * @param refused false if the step was only slow, which a pause of this process can cause
     */
    private record Miss(Optional<String> error, boolean refused) {}

    private final HolderParts parts;
    private final AddressKeeper keeper;
    private final Supplier<@Nullable SessionLease> lease;
    private final Consumer<Map<String, InabilityReason>> listener;
    private final Alarm next;
    private final Map<RehearsalStep, Integer> misses = new HashMap<>();
    private final Set<RehearsalStep> proven = new HashSet<>();
    private Map<String, VipDefinition> vips = Map.of();
    private Map<RehearsalStep, Miss> failing = Map.of();
    private OptionalLong lastPassed = OptionalLong.empty();
    private boolean servesNone;

    /** @param listener receives the VIPs that need a failing step, after each round */
    Rehearsal(
            HolderParts parts,
            AddressKeeper keeper,
            Supplier<@Nullable SessionLease> lease,
            Consumer<Map<String, InabilityReason>> listener) {
        this.parts = parts;
        this.keeper = keeper;
        this.lease = lease;
        this.listener = listener;
        this.next = new Alarm(parts.loop(), this::round);
    }

    /** Sets the VIPs that this node may hold. */
    void defined(Map<String, VipDefinition> now) {
        boolean changed = lastPassed.isEmpty() || !now.equals(vips);
        vips = now;
        if (changed) {
            soon();
        }
    }

    /** Starts the next round early. Unless a step is failing, the delay lets a takeover or a burst of changes finish first. */
    void soon() {
        if (!parts.nodeDefault().isNone()) {
            next.within(failing.isEmpty() ? RETRY : Duration.ZERO);
        }
    }

    /** When all steps last passed in one round, by the loop's clock. */
    OptionalLong lastPassed() {
        return lastPassed;
    }

    /** Whether a step fails without which some VIP cannot be served at all. */
    boolean fails() {
        return failing.keySet().stream().anyMatch(step -> !(step instanceof RehearsalStep.Frame));
    }

    /** Whether there are VIPs that this node may hold, and it can serve none of them. */
    boolean servesNone() {
        return servesNone;
    }

    private void round() {
        Map<RehearsalStep, SortedSet<String>> steps = steps();
        misses.keySet().retainAll(steps.keySet());
        proven.retainAll(steps.keySet());
        Map<RehearsalStep, Miss> failed = new LinkedHashMap<>();
        for (RehearsalStep step : steps.keySet()) {
            SessionLease now = lease.get();
            if (now == null || !now.validAt(parts.loop().now()) || !gates().isArmed()) {
                // Other findings cover these states, and a gate cannot be opened in them.
                next.after(parts.timing().leaseDuration());
                return;
            }
            attempt(step, now.deadline())
                    .ifPresentOrElse(
                            miss -> {
                                int count = miss.refused && !proven.contains(step) ? TRIES : 1;
                                if (misses.merge(step, count, (sum, more) -> Math.min(TRIES, sum + more)) == TRIES) {
                                    failed.put(step, miss);
                                }
                            },
                            () -> {
                                misses.remove(step);
                                proven.add(step);
                            });
        }
        if (misses.isEmpty()) {
            lastPassed = OptionalLong.of(parts.loop().now());
        }
        next.after(misses.isEmpty() ? INTERVAL : misses.size() > failed.size() ? RETRY : WHILE_FAILING);
        report(failed, steps);
    }

    /** The steps in the order of a takeover, each with the names of the VIPs that need it. */
    private Map<RehearsalStep, SortedSet<String>> steps() {
        Map<RehearsalStep, SortedSet<String>> steps = new LinkedHashMap<>();
        keeper.interfacesFor(vips).forEach((name, links) -> {
            VipDefinition vip = vips.get(name);
            for (int i = 0; vip != null && i < links.size(); i++) {
                Link link = links.get(i);
                AddressFamily family = AddressFamily.of(vip.addresses().get(i).ip());
                need(steps, new RehearsalStep.Gate(family), name);
                need(steps, new RehearsalStep.Address(link, family), name);
                if (vip.isLayer2()) {
                    need(steps, new RehearsalStep.Frame(link), name);
                }
            }
        });
        return steps;
    }

    private static void need(Map<RehearsalStep, SortedSet<String>> steps, RehearsalStep step, String vip) {
        steps.computeIfAbsent(step, first -> new TreeSet<>()).add(vip);
    }

    private Optional<Miss> attempt(RehearsalStep step, long deadlineNanos) {
        long start = parts.loop().now();
        try {
            switch (step) {
                case RehearsalStep.Gate(AddressFamily family) -> {
                    if (!gates().rehearse(family, deadlineNanos)) {
                        return Optional.of(new Miss(
                                Optional.empty(), gates().failure(family).isPresent()));
                    }
                }
                case RehearsalStep.Address(Link link, AddressFamily family) ->
                    parts.addresses().rehearse(link, family);
                case RehearsalStep.Frame(Link link) -> parts.announcer().rehearse(link);
            }
        } catch (IOException e) {
            return Optional.of(new Miss(Optional.ofNullable(e.getMessage()), true));
        }
        Duration allowed = parts.fence().plan().bindWindow();
        return parts.loop().now() - start < allowed.toNanos()
                ? Optional.empty()
                : Optional.of(new Miss(Optional.empty(), false));
    }

    private void report(Map<RehearsalStep, Miss> failed, Map<RehearsalStep, SortedSet<String>> steps) {
        for (RehearsalStep step : failing.keySet()) {
            if (!failed.containsKey(step)) {
                parts.findings().clear(FINDING + step);
                LOG.atInfo().addKeyValue("was", step.inability()).log("a step of a takeover no longer fails");
            }
        }
        Map<String, InabilityReason> unable = new HashMap<>();
        failed.forEach((step, miss) -> {
            List<String> names = List.copyOf(steps.getOrDefault(step, new TreeSet<>()));
            // The worst reason comes first in the enum.
            names.forEach(name -> unable.merge(name, step.inability(), (a, b) -> a.compareTo(b) < 0 ? a : b));
            if (step instanceof RehearsalStep.Address address && isDisabled(address.family())) {
                parts.findings().clear(FINDING + step); // the gate's finding has the same cause
            } else {
                parts.findings().raise(FINDING + step, finding(step, miss, names));
            }
            if (!failing.containsKey(step)) {
                LOG.atWarn()
                        .addKeyValue("reason", step.inability())
                        .addKeyValue("error", miss.error.orElse(miss.refused ? "ignored" : "slow"))
                        .addKeyValue("vips", names.size())
                        .log("a step of a takeover fails on this node: see 'quorumvip status'");
            }
        });
        failing = failed;
        servesNone = !vips.isEmpty()
                && unable.size() == vips.size()
                && !unable.containsValue(InabilityReason.CANNOT_ANNOUNCE);
        listener.accept(unable);
    }

    private boolean isDisabled(AddressFamily family) {
        return gates().failure(family)
                .filter(failure -> failure.cause() == FenceFault.IPV6_DISABLED)
                .isPresent();
    }

    private MachineDiagnostic finding(RehearsalStep step, Miss miss, List<String> names) {
        return switch (step) {
            case RehearsalStep.Gate(AddressFamily family) -> {
                Optional<FenceFault> fault = gates().failure(family).map(KernelFence.Failure::cause);
                yield new MachineDiagnostic.FenceFails(family.toString(), fault, miss.error, names);
            }
            case RehearsalStep.Address address ->
                new MachineDiagnostic.CannotBind(address.link().name(), miss.error, names);
            case RehearsalStep.Frame(Link link) -> new MachineDiagnostic.CannotAnnounce(link.name(), miss.error, names);
        };
    }

    private KernelFence gates() {
        return parts.fence().gates();
    }
}
