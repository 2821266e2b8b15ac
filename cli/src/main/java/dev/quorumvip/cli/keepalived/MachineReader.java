package dev.quorumvip.cli.keepalived;

import dev.quorumvip.cli.keepalived.MachineVip.Check;
import dev.quorumvip.cli.keepalived.Tracker.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the virtual IPs in one machine's configuration, with keepalived's rules for groups and for the address owner. */
final class MachineReader {
    private static final String UNWEIGHTED = "the weight is not imported. keepalived also ignores weights ";

    /** An instance or a group, and what it tracks. */
    private record Tracking(MachineVip vip, List<Tracker> trackers) {}

    private final Notes notes;
    private final Trackers trackers;

    /** By name; those that a group has taken are removed. */
    private final Map<String, Tracking> instances = new LinkedHashMap<>();

    private MachineReader(Notes notes) {
        this.notes = notes;
        this.trackers = new Trackers(notes);
    }

    /** @param root has the whole configuration as its block */
    static List<MachineVip> read(Directive root, Notes notes) {
        return new MachineReader(notes).read(root);
    }

    private List<MachineVip> read(Directive root) {
        Directive globals = new Directive(root.place(), List.of("global_defs"), false);
        root.all("global_defs").forEach(block -> globals.block().addAll(block.block()));
        InstanceReader reader = new InstanceReader(globals, notes);
        List<Tracking> groups = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Directive directive : root.block()) {
            switch (directive.keyword()) {
                case "vrrp_script", "track_file", "vrrp_track_file", "vrrp_track_process" -> trackers.define(directive);
                case "vrrp_sync_group" -> groups.add(new Tracking(new MachineVip(directive), trackers.of(directive)));
                case "vrrp_instance" -> {
                    if (names.add(directive.word(1))) {
                        reader.read(directive)
                                .ifPresent(vip ->
                                        instances.put(directive.word(1), new Tracking(vip, trackers.of(directive))));
                    } else {
                        directive.explain("this name is defined twice, and only the first definition is used");
                    }
                }
                default -> {} // Notes names it.
            }
        }
        List<MachineVip> vips = new ArrayList<>();
        groups.forEach(group -> group(group).ifPresent(vips::add));
        for (Tracking instance : instances.values()) {
            addChecks(instance.vip(), counting(instance, false));
            vips.add(instance.vip());
        }
        return vips;
    }

    /**
     * The trackers of an instance that keepalived heeds.
     *
     * @param inUnweightedGroup whether it is in a group without {@code sync_group_tracking_weight}
     */
    private List<Tracker> counting(Tracking instance, boolean inUnweightedGroup) {
        boolean weightless = inUnweightedGroup || instance.vip().priority == MachineVip.OWNER;
        String when = inUnweightedGroup
                ? "when the instance's sync group does not set 'sync_group_tracking_weight'"
                : "when the instance has priority 255";
        String own =
                instance.vip().at.last("interface").map(line -> line.word(1)).orElse("");
        List<Tracker> counting = new ArrayList<>();
        for (Tracker tracker : instance.trackers()) {
            if (tracker.kind() == Kind.INTERFACE && tracker.name().equals(own)) {
                tracker.line().explain("not needed, because the instance's own interface is always tracked");
            } else if (!weightless || tracker.weight() == 0) {
                counting.add(tracker);
            } else if ((tracker.kind() == Kind.INTERFACE && inUnweightedGroup)
                    || (tracker.kind() == Kind.FILE && tracker.weight() == 1)) {
                notes.add(tracker.line(), UNWEIGHTED + when);
                counting.add(tracker.unweighted());
            } else {
                tracker.line()
                        .explain("this entry is not imported, because keepalived ignores weighted entries " + when);
            }
        }
        return counting;
    }

    /** One virtual IP for all instances of a group, since keepalived keeps them on one machine. */
    private Optional<MachineVip> group(Tracking group) {
        MachineVip all = group.vip();
        List<Tracking> members = members(all.at);
        if (members.isEmpty()) {
            all.at.discard("none of its instances is imported");
            return Optional.empty();
        }
        all.at.translated(0, 2);
        List<Directive> weighting = all.at.all("sync_group_tracking_weight", "global_tracking");
        weighting.forEach(line -> line.translated(0, 1));
        InstanceReader.hooks(all, all.at);
        all.priority = members.getFirst().vip().priority;
        List<Tracker> counting = new ArrayList<>();
        for (Tracking member : members) {
            join(all, member.vip());
            counting(member, weighting.isEmpty()).forEach(tracker -> merge(counting, tracker));
        }
        boolean hasOwner = members.stream().anyMatch(member -> member.vip().priority == MachineVip.OWNER);
        for (Tracker tracker : group.trackers()) {
            if (hasOwner && tracker.weight() != 0) {
                notes.add(tracker.line(), UNWEIGHTED + "when an instance in the sync group has priority 255");
            }
            merge(counting, hasOwner ? tracker.unweighted() : tracker);
        }
        addChecks(all, counting);
        return Optional.of(all);
    }

    private List<Tracking> members(Directive group) {
        List<Tracking> members = new ArrayList<>();
        for (Directive list : group.all("group")) {
            for (Directive line : list.block()) {
                line.explain(
                        "this instance cannot be part of the sync group. Either the import skipped the instance, or"
                                + " another sync group already lists it");
                for (int i = 0; i < line.words().size(); i++) {
                    Tracking member = instances.remove(line.word(i));
                    if (member != null) {
                        line.translated(i, i + 1);
                        members.add(member);
                    }
                }
            }
        }
        return members;
    }

    private void join(MachineVip all, MachineVip member) {
        String instance = "instance '" + member.at.word(1) + "'";
        String group = "sync group '" + all.at.word(1) + "' is imported as one virtual IP";
        all.addresses.addAll(member.addresses);
        member.checks.stream().filter(check -> !all.checks.contains(check)).forEach(all.checks::add);
        if (member.priority != all.priority) {
            notes.add(
                    member.at,
                    instance + " has priority " + member.priority + ", but its " + group + " with priority "
                            + all.priority);
        }
        member.fields.forEach((name, value) -> {
            Object first = all.fields.putIfAbsent(name, value);
            if (first != null && !first.equals(value)) {
                notes.add(
                        member.at,
                        instance + " has " + Notes.field(name, value) + ", but its " + group + " with "
                                + Notes.field(name, first));
            }
        });
        member.hooks.forEach((kind, line) -> {
            if (all.hooks.putIfAbsent(kind, line) != null) {
                line.explain("quorum-vip will not run this program. The " + group + ", which can have only one '" + kind
                        + "' hook");
            }
        });
    }

    /** Of two entries for the same thing the later counts, unless the earlier has no weight. */
    private static void merge(List<Tracker> trackers, Tracker later) {
        Optional<Tracker> earlier =
                trackers.stream().filter(later::tracksTheSameAs).findFirst();
        if (earlier.isPresent()) {
            Tracker dropped = earlier.get().weight() == 0 ? later : earlier.get();
            dropped.line().explain("this is already tracked elsewhere in the same sync group");
            trackers.add(later);
            trackers.remove(dropped);
        } else {
            trackers.add(later);
        }
    }

    private void addChecks(MachineVip vip, List<Tracker> counting) {
        for (Tracker tracker : counting) {
            Optional<Check> check = trackers.check(tracker);
            check.filter(made -> !vip.checks.contains(made)).ifPresent(vip.checks::add);
        }
        // A virtual IP is never on a machine where one of its own interfaces is down.
        vip.addresses.forEach(address -> vip.checks.remove(Trackers.interfaceIsUp(address.device())));
    }
}
