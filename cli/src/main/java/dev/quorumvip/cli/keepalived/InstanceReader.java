package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.agent.model.definition.Subnets;
import dev.quorumvip.agent.model.definition.VipAddressText;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.cli.keepalived.MachineVip.Address;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads the {@code vrrp_instance} blocks of one machine, apart from what they track. */
final class InstanceReader {
    private static final int LONGEST_BURST = 20;

    /** Options of an address that take a value, which may look like an address. */
    private static final Set<String> WITH_VALUE =
            Set.of("brd", "broadcast", "peer", "label", "scope", "preferred_lft", "track_group");

    private final Directive globals;
    private final Notes notes;
    private final Numbers numbers;
    private final Set<String> taken = new HashSet<>();

    /** @param globals has the lines of all {@code global_defs} as its block */
    InstanceReader(Directive globals, Notes notes) {
        this.globals = globals;
        this.notes = notes;
        this.numbers = new Numbers(notes);
    }

    /** Empty if the instance has no address. */
    Optional<MachineVip> read(Directive instance) {
        MachineVip vip = new MachineVip(instance);
        instance.translated(0, 2);
        String device = instance.last("interface")
                .or(() -> globals.last("default_interface"))
                .map(Directive::takeValue)
                .orElse("");
        for (Directive list : instance.all("virtual_ipaddress", "virtual_ipaddress_excluded")) {
            list.translated(0, 1);
            list.block().forEach(line -> addresses(vip, line, device));
            noteMixedFamilies(vip, list);
        }
        if (vip.addresses.isEmpty()) {
            notes.warn(instance, "instance '" + instance.word(1) + "' has no usable address, so it is not imported");
            // Its lines are named one by one, with their reasons.
            instance.block().forEach(line -> line.discard("the instance is not imported"));
            instance.all("virtual_ipaddress", "virtual_ipaddress_excluded").forEach(list -> list.translated(0, 1));
            return Optional.empty();
        }
        if (!device.isEmpty()
                && instance.all("dont_track_primary").isEmpty()
                && vip.addresses.stream().noneMatch(address -> address.device().equals(device))) {
            vip.checks.add(Trackers.interfaceIsUp(device));
        }
        election(vip, instance);
        announcement(vip, instance);
        gateway(vip, instance);
        hooks(vip, instance);
        return Optional.of(vip);
    }

    /** The programs of an instance or a group. They count as translated only when they become hooks. */
    static void hooks(MachineVip vip, Directive owner) {
        for (String keyword : List.of("notify_master", "notify_backup", "notify_fault", "notify_stop", "notify")) {
            List<Directive> lines = owner.all(keyword);
            lines.stream().findFirst().ifPresent(line -> vip.hooks.put(keyword.replaceFirst("^notify_", ""), line));
            lines.stream()
                    .skip(1)
                    .forEach(line -> line.explain("this keyword appears twice, and only the first line is used"));
        }
    }

    private void addresses(MachineVip vip, Directive line, String instanceDevice) {
        int dev = line.words().indexOf("dev");
        for (int i = 0; i < line.words().size(); i++) {
            String word = line.word(i);
            if (word.equals("dev") || WITH_VALUE.contains(word)) {
                i++;
            } else if (i == 0 || word.matches("[0-9]+\\..*|.*:.*")) {
                int own = line.inline() ? deviceAfter(line, i) : dev;
                boolean named = own >= 0 && own + 1 < line.words().size();
                if (add(vip, line, word, named ? line.word(own + 1) : instanceDevice)) {
                    line.translated(i, i + 1);
                    if (named) {
                        line.translated(own, own + 2);
                    }
                }
            }
        }
        if (line.reasons().isEmpty()) {
            line.explain("the address is imported without its label, scope and other options");
        }
    }

    /** Where the {@code dev} of one of several addresses on a line is; -1 if it has none. */
    private static int deviceAfter(Directive line, int address) {
        for (int i = address + 1; i < line.words().size() && !line.word(i).matches("[0-9]+\\..*|.*:.*"); i++) {
            if (line.word(i).equals("dev")) {
                return i;
            }
            i += WITH_VALUE.contains(line.word(i)) ? 1 : 0;
        }
        return -1;
    }

    private boolean add(MachineVip vip, Directive line, String text, String device) {
        try {
            Address address = new Address(parse(text), device);
            if (taken.add(address.key())) {
                return vip.addresses.add(address);
            }
            line.explain("this address is a duplicate, and is imported only once");
        } catch (VipAddressException e) {
            line.explain("an address that cannot be a virtual IP is not imported");
            String why = String.valueOf(e.getMessage()).replace("'" + text + "': ", "");
            notes.warn(line, "address '" + text + "' is not imported: " + why);
        }
        return false;
    }

    /** For keepalived an address without a prefix is a single address. */
    private static VipAddress parse(String text) throws VipAddressException {
        return VipAddressText.parse(text, new InterfaceChoice.NodeDefault(), Subnets.NONE);
    }

    private void noteMixedFamilies(MachineVip vip, Directive list) {
        if (list.keyword().equals("virtual_ipaddress")
                && vip.addresses.stream()
                                .map(each -> each.address().ip().getClass())
                                .distinct()
                                .count()
                        > 1) {
            notes.add(
                    list,
                    "this block mixes IPv4 and IPv6, and keepalived uses only the family of the first address. The "
                            + "import keeps both IPv4 and IPv6");
        }
    }

    /** Priority and preemption, which depend on each other, on the initial state and on strict mode. */
    private void election(MachineVip vip, Directive instance) {
        boolean master = false;
        for (Directive state : instance.all("state")) {
            if (state.word(1).matches("MASTER|BACKUP")) {
                master |= state.takeValue().equals("MASTER");
            } else {
                state.explain("keepalived knows only MASTER and BACKUP, and treats this value as BACKUP");
            }
        }
        vip.priority = instance.last("priority")
                .map(InstanceReader::priority)
                .orElse(master ? MachineVip.OWNER : VipDefinition.DEFAULT_PRIORITY);
        boolean strict = isStrict(instance);
        boolean usesAh = instance.all("authentication").stream()
                .flatMap(block -> block.all("auth_type").stream())
                .anyMatch(type -> type.word(1).equals("AH"));
        boolean owner = vip.priority == MachineVip.OWNER;
        // keepalived starts any but the owner as a backup in strict mode, and with AH.
        boolean startsAsMaster = strict
                ? owner
                : (master && (owner || !usesAh))
                        || (owner && instance.all("state").isEmpty());
        String ignored = "keepalived ignores this setting with 'state MASTER' or priority "
                + "255, so it is not imported. To apply it in quorum-vip, change the 'preemption' field";

        Map<String, Object> preemption = new LinkedHashMap<>(Map.of("mode", "always"));
        Optional<Directive> preempt = instance.last("preempt", "nopreempt");
        if (preempt.isPresent() && preempt.get().keyword().equals("nopreempt") && (startsAsMaster || owner)) {
            preempt.get().explain(ignored);
        } else if (preempt.isPresent()) {
            preempt.get().translated(0, 1);
            preemption.put("mode", preempt.get().keyword().equals("nopreempt") ? "never" : "always");
        }
        for (Directive delay : instance.last("preempt_delay").stream().toList()) {
            if (startsAsMaster) {
                delay.explain(ignored);
            } else if (strict || preemption.containsValue("never")) {
                delay.explain("keepalived ignores this setting if either nopreempt or strict mode is on");
            } else {
                numbers.seconds(delay, Duration.ofMillis(100), Duration.ofHours(24))
                        .ifPresent(time -> {
                            preemption.put("mode", "delayed");
                            preemption.put("delay", DurationText.of(time));
                        });
            }
        }
        vip.fields.put("preemption", preemption);
    }

    private static int priority(Directive line) {
        Optional<Integer> priority = Numbers.integer(line.word(1), 1, MachineVip.OWNER);
        priority.ifPresentOrElse(
                valid -> line.translated(0, 2),
                () -> line.explain("the value is not between 1 and 255, so keepalived uses 100"));
        return priority.orElse(VipDefinition.DEFAULT_PRIORITY);
    }

    private boolean isStrict(Directive instance) {
        Optional<Directive> line = instance.last("strict_mode").or(() -> globals.last("vrrp_strict"));
        line.ifPresent(strict -> strict.explain("quorum-vip has no strict mode, and always accepts traffic for the "
                + "virtual IP. The import reads this line only to find out whether keepalived would preempt"));
        return line.map(strict -> ScalarText.truth(strict.word(1)).orElse(true)).orElse(false);
    }

    private void announcement(MachineVip vip, Directive instance) {
        Map<String, Object> announcement = new LinkedHashMap<>();
        setting(instance, "garp_master_repeat")
                .flatMap(line -> numbers.count(line, LONGEST_BURST))
                .ifPresent(count -> announcement.put("count", count));
        setting(instance, "garp_master_refresh")
                .flatMap(line -> numbers.seconds(line, Duration.ofSeconds(1), Duration.ofHours(1)))
                .ifPresent(refresh -> announcement.put("refresh", DurationText.of(refresh)));
        if (!announcement.isEmpty()) {
            vip.fields.put("announcement", announcement);
        }
    }

    /** An instance's own setting, or else the global one. */
    private Optional<Directive> setting(Directive instance, String keyword) {
        Optional<Directive> global = globals.last("vrrp_" + keyword);
        Optional<Directive> own = instance.last(keyword);
        if (own.isPresent()) {
            global.ifPresent(line -> line.explain("the instance's own setting overrides this line"));
        }
        return own.or(() -> global);
    }

    /** A default route is the gateway, one for each family. */
    private void gateway(MachineVip vip, Directive instance) {
        Map<Integer, String> gateways = new TreeMap<>();
        for (Directive routes : instance.all("virtual_routes")) {
            routes.translated(0, 1);
            for (Directive route : routes.block()) {
                int via = Math.max(route.words().indexOf("via"), route.words().indexOf("gw"));
                Optional<VipAddress> router =
                        Set.of("default", "0.0.0.0/0", "::/0").contains(route.keyword()) && via > 0
                                ? router(route.word(via + 1))
                                : Optional.empty();
                if (router.isPresent()
                        && gateways.putIfAbsent(
                                        router.get().prefixLength(),
                                        IpText.of(router.get().ip()))
                                == null) {
                    route.translated(0, 1);
                    route.translated(via, via + 2);
                    route.explain("a gateway has no options");
                    notes.add(
                            route,
                            "this default route is imported as the 'gateway' field, which applies only to traffic "
                                    + "from the virtual IP. The machine's other traffic keeps its routes");
                } else {
                    route.explain(Counterparts.ROUTES);
                }
            }
        }
        if (!gateways.isEmpty()) {
            vip.fields.put("gateway", String.join(",", gateways.values()));
        }
    }

    private static Optional<VipAddress> router(String text) {
        try {
            return VipAddressText.hasPrefix(text) ? Optional.empty() : Optional.of(parse(text));
        } catch (VipAddressException e) {
            return Optional.empty();
        }
    }
}
