package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Objection;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.VipStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the changes after which no node could hold a VIP that is served now. The holder is asked first, and the members that
 * could take over only if it objects or is slow.
 */
public final class OutageCheck {
    /** How long the holders alone are asked. */
    private static final Duration HOLDERS_FIRST = Duration.ofMillis(400);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);

    /** How many nodes a problem names. */
    private static final int SHOWN = 3;

    /** Asks a member whether it could hold a VIP with another definition. */
    @FunctionalInterface
    public interface Members {
        /** The answer is empty if nothing is known against the member. It is cancelled once it is no longer needed. */
        CompletableFuture<Optional<Objection>> ask(MemberStatus member, String vip, VipDefinition next);
    }

    private final List<MemberStatus> members;
    private final Members asked;
    private final Waiter waiter;
    private final MonotonicClock clock;

    public OutageCheck(List<MemberStatus> members, Members asked, Waiter waiter, MonotonicClock clock) {
        this.members = members;
        this.asked = asked;
        this.waiter = waiter;
        this.clock = clock;
    }

    /** One text for each such VIP, and for each that no node has confirmed within {@code patience}. */
    public List<String> problems(VipChangeSet changes, List<VipStatus> vips, Duration patience) {
        long start = clock.nanos();
        Map<String, VipStatus> byName = vips.stream().collect(Collectors.toMap(VipStatus::name, vip -> vip));
        List<Change> all = new ArrayList<>();
        changes.set()
                .forEach((name, next) -> Optional.ofNullable(byName.get(name))
                        .or(() -> renamed(
                                next, changes.delete().stream().map(byName::get).filter(Objects::nonNull)))
                        .flatMap(vip -> change(name, vip, next))
                        .ifPresent(all::add));
        try {
            all.forEach(change -> change.ask(member -> member.id() == change.holder.id()));
            await(all, start + HOLDERS_FIRST.toNanos());
            all.stream().filter(change -> !change.isSafe()).forEach(change -> change.ask(change::couldTakeOver));
            await(all, start + patience.toNanos());
            return all.stream()
                    .filter(change -> !change.isSafe())
                    .map(Change::problem)
                    .toList();
        } finally {
            all.forEach(change -> change.answers.values().forEach(answer -> answer.cancel(false)));
        }
    }

    private void await(List<Change> all, long deadline) {
        while (!all.stream().allMatch(change -> change.isSafe() || change.isAnswered())
                && clock.nanos() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            waiter.pause(LOOK_AGAIN);
        }
    }

    private static Optional<VipStatus> renamed(VipDefinition next, Stream<VipStatus> deleted) {
        return deleted.filter(vip -> vip.addresses().stream()
                        .anyMatch(address -> has(next, VipAddress.parse(address).ip())))
                .findFirst();
    }

    private static boolean has(VipDefinition vip, InetAddress ip) {
        return vip.addresses().stream().anyMatch(address -> address.ip().equals(ip));
    }

    private Optional<Change> change(String name, VipStatus vip, VipDefinition next) {
        HolderStatus holder = vip.holder();
        return holder != null
                        && DefinitionReader.read(Json.tree(vip.spec()))
                                instanceof DefinitionReader.Reading.Read(var present)
                        && !needsTheSame(present, next)
                ? Optional.of(new Change(name, vip.name(), holder, present, next))
                : Optional.empty();
    }

    private static boolean needsTheSame(VipDefinition one, VipDefinition other) {
        return one.bindsAs(other)
                && one.nodes().equals(other.nodes())
                && one.nodeSelector().equals(other.nodeSelector())
                && one.healthChecks().equals(other.healthChecks())
                && one.ifNoneHealthy() == other.ifNoneHealthy()
                && one.failoverProfile().equals(other.failoverProfile())
                && one.advertise() == other.advertise()
                && one.ports().isEmpty() == other.ports().isEmpty();
    }

    /** The change of one served VIP, and what the members say about it. */
    private final class Change {
        private final String name;
        private final String servedAs;
        private final HolderStatus holder;
        private final VipDefinition present;
        private final VipDefinition next;
        private final SequencedMap<String, CompletableFuture<Optional<Objection>>> answers = new LinkedHashMap<>();

        Change(String name, String servedAs, HolderStatus holder, VipDefinition present, VipDefinition next) {
            this.name = name;
            this.servedAs = servedAs;
            this.holder = holder;
            this.present = present;
            this.next = next;
        }

        /** What the agent does not know about a member does not count against it. */
        boolean couldTakeOver(MemberStatus member) {
            return !next.paused()
                    && !member.drained()
                    && !Boolean.FALSE.equals(member.live())
                    && !Boolean.FALSE.equals(member.eligible())
                    && next.selects(member.name(), new TreeMap<>(member.labels()));
        }

        void ask(Predicate<MemberStatus> which) {
            for (MemberStatus member : members) {
                if (which.test(member)) {
                    answers.computeIfAbsent(
                            member.name(),
                            first -> evident(member)
                                    .map(objection -> CompletableFuture.completedFuture(Optional.of(objection)))
                                    .orElseGet(() -> asked.ask(
                                            member, servedAs, next.checked(checksFor(member), next.ifNoneHealthy()))));
                }
            }
        }

        private Optional<Objection> evident(MemberStatus member) {
            if (!next.nodes().isEmpty() && !next.nodes().contains(member.name())) {
                return Optional.of(
                        new Objection(Objection.Cause.NOT_LISTED, next.nodes().toString()));
            } else if (!next.selects(member.name(), new TreeMap<>(member.labels()))) {
                return Optional.of(new Objection(
                        Objection.Cause.NOT_SELECTED, next.nodeSelector().toString()));
            } else if (next.paused() && present.addresses().stream().noneMatch(address -> has(next, address.ip()))) {
                return Optional.of(new Objection(Objection.Cause.PAUSED, ""));
            }
            return Optional.empty();
        }

        /**
         * The checks that could keep the VIP off the member. Those that the holder passes now need not run again. One that
         * connects to the VIP can run only where its address is.
         */
        private List<HealthCheck> checksFor(MemberStatus member) {
            boolean holds = member.id() == holder.id();
            if (holds
                    && next.ifNoneHealthy() == VipDefinition.NoneHealthyPolicy.STAY
                    && next.roleCheck().isEmpty()) {
                return List.of();
            }
            boolean passesPresent = holds && present.ifNoneHealthy() == VipDefinition.NoneHealthyPolicy.RELEASE;
            return next.healthChecks().stream()
                    .filter(check -> check.weight() == 0)
                    .filter(check -> !(passesPresent && present.healthChecks().contains(check)))
                    .filter(check -> next.addresses().stream()
                            .map(VipAddress::ip)
                            .noneMatch(ip -> check.asks(ip) && !(holds && has(present, ip))))
                    .toList();
        }

        boolean isSafe() {
            return answers.values().stream()
                    .anyMatch(answer -> answer.isDone() && answer.join().isEmpty());
        }

        boolean isAnswered() {
            return answers.values().stream().allMatch(CompletableFuture::isDone);
        }

        private String field(Objection objection) {
            return switch (objection.cause()) {
                case NOT_LISTED -> "nodes";
                case NOT_SELECTED -> "nodeSelector";
                case PAUSED -> "paused";
                case OTHER_TIMING -> "failoverProfile";
                case NO_INTERFACE, NO_SUBNET, CANNOT_BIND -> {
                    if (next.interfaceChoice().equals(present.interfaceChoice())) {
                        yield "addresses";
                    }
                    yield next.interfaceChoice()
                                    .others()
                                    .equals(present.interfaceChoice().others())
                            ? "addressInterfaces"
                            : "interface";
                }
                case NO_FILTER -> "ports";
                case NO_PROVIDER, NO_BGP_SESSION -> "advertise";
                case CHECK_FAILS -> "healthChecks";
                case NOT_TRIED -> "definition";
            };
        }

        private static String text(Objection objection) {
            return switch (objection.cause()) {
                case NOT_LISTED -> "is not in " + objection.detail();
                case NOT_SELECTED -> Obstacle.NOT_SELECTED.predicate(1) + " " + objection.detail();
                case PAUSED -> "would not get a paused virtual IP with new addresses";
                case OTHER_TIMING -> Obstacle.OTHER_TIMING.predicate(1);
                case NO_INTERFACE -> Obstacle.NO_INTERFACE.predicate(1);
                case NO_SUBNET -> "has no subnet for " + objection.detail();
                case CANNOT_BIND -> Obstacle.CANNOT_BIND.predicate(1) + ": " + objection.detail();
                case NO_FILTER -> "cannot filter ports: " + objection.detail();
                case NO_PROVIDER -> Obstacle.NO_PROVIDER.predicate(1);
                case NO_BGP_SESSION -> Obstacle.NO_BGP_SESSION.predicate(1);
                case CHECK_FAILS -> "fails the check " + objection.detail();
                case NOT_TRIED -> "could not try the definition";
            };
        }

        String problem() {
            Map<String, Objection> objections = new LinkedHashMap<>();
            List<String> silent = new ArrayList<>();
            answers.forEach((node, answer) -> answer.getNow(Optional.empty())
                    .ifPresentOrElse(objection -> objections.put(node, objection), () -> silent.add(node)));
            String served = "the virtual IP, which " + holder.name() + " serves now";
            if (!silent.isEmpty() || objections.isEmpty()) {
                return name + ": no node has confirmed in time that it can hold " + served
                        + ". If a health check is slow, try a longer --timeout";
            }
            return name + "." + field(objections.values().iterator().next()) + ": leaves no node that can hold "
                    + served
                    + objections.entrySet().stream()
                            .limit(SHOWN)
                            .map(each -> ". Node " + each.getKey() + " " + text(each.getValue()))
                            .collect(Collectors.joining());
        }
    }
}
