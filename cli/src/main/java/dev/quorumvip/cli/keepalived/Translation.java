package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.app.config.UnitSettings;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Json;
import dev.quorumvip.cli.keepalived.MachineVip.Address;
import dev.quorumvip.cli.keepalived.MachineVip.Check;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Merges the machines' virtual IPs into one definition each, and collects each machine's programs. Instances of several
 * machines are one virtual IP if they share an address.
 */
final class Translation {
    private final Notes notes;

    /** With one machine's file alone it is not known which others have the instance. */
    private final boolean knowsAllMachines;

    /** By the virtual IP's name, what each machine has of it. */
    private final Map<String, Map<String, MachineVip>> vips = new LinkedHashMap<>();

    /** The name of the virtual IP that has an address. */
    private final Map<String, String> names = new HashMap<>();

    /** @param notes takes what the machines do not agree on */
    Translation(Map<String, List<MachineVip>> byMachine, Notes notes) {
        this.notes = notes;
        this.knowsAllMachines = byMachine.size() > 1;
        byMachine.forEach((machine, all) -> all.forEach(vip -> add(machine, vip)));
    }

    private void add(String machine, MachineVip vip) {
        Optional<String> known = vip.addresses.stream()
                .map(address -> names.get(address.key()))
                .filter(Objects::nonNull)
                .findFirst();
        String name = known.orElseGet(() -> MachineVip.name(vip.at.word(1), vips::containsKey));
        if (known.isEmpty()) {
            vip.addresses.forEach(address -> names.put(address.key(), name));
        } else if (!name.equals(MachineVip.name(vip.at.word(1), taken -> false))) {
            notes.add(
                    vip.at,
                    "instance '" + vip.at.word(1) + "' is renamed to '" + name
                            + "', because an instance with the same address was already imported under that name");
        }
        if (vips.computeIfAbsent(name, first -> new LinkedHashMap<>()).putIfAbsent(machine, vip) != null) {
            notes.warn(
                    vip.at,
                    "instance '" + vip.at.word(1) + "' is not imported, because its addresses already belong to "
                            + "virtual IP '" + name + "'");
            vip.at.discard("this instance is not imported");
        }
    }

    /** The content of a file for {@code quorumvip apply}. */
    Map<String, Object> definitions() {
        Map<String, Object> all = new LinkedHashMap<>();
        vips.forEach((name, machines) -> all.put(name, definition(name, machines)));
        return Map.of("vips", all);
    }

    private Map<String, Object> definition(String name, Map<String, MachineVip> machines) {
        Map<String, Object> definition = new LinkedHashMap<>();
        addresses(name, machines, definition);
        if (knowsAllMachines) {
            definition.put("nodes", List.copyOf(machines.keySet()));
        }
        definition.put("priorities", priorities(name, machines));
        // The machine that comes back decides whether it preempts, and that is the one with the highest priority.
        List<MachineVip> byPriority = machines.values().stream()
                .sorted((a, b) -> b.priority - a.priority)
                .toList();
        for (MachineVip vip : byPriority) {
            vip.fields.forEach((field, value) -> {
                Object chosen = definition.putIfAbsent(field, value);
                if (chosen != null && !chosen.equals(value)) {
                    notes.add(
                            vip.at,
                            "instance '" + vip.at.word(1) + "' has " + Notes.field(field, value) + ", but virtual IP '"
                                    + name + "' is imported with " + Notes.field(field, chosen) + " for all nodes");
                }
            });
        }
        List<Object> checks = checks(machines);
        if (!checks.isEmpty()) {
            definition.put("healthChecks", checks);
        }
        return definition;
    }

    private void addresses(String name, Map<String, MachineVip> machines, Map<String, Object> definition) {
        MachineVip first = machines.values().iterator().next();
        definition.put("addresses", texts(first));
        Set<String> devices = new LinkedHashSet<>();
        machines.forEach((machine, vip) -> {
            vip.addresses.stream()
                    .map(Address::device)
                    .filter(device -> !device.isEmpty())
                    .forEach(devices::add);
            if (!Set.copyOf(texts(vip)).equals(Set.copyOf(texts(first)))) {
                notes.warn(
                        vip.at,
                        "the nodes have different addresses for virtual IP '" + name + "'. Node '" + machine + "' has "
                                + String.join(" and ", texts(vip)) + ", but the import uses "
                                + String.join(" and ", texts(first)) + " for all nodes");
            }
        });
        Map<String, String> byAddress = agreedDevices(machines.values());
        if (devices.size() == 1 && (byAddress.isEmpty() || byAddress.size() == first.addresses.size())) {
            definition.put("interface", devices.iterator().next());
        } else if (!byAddress.isEmpty() && isValid(Map.of("addresses", texts(first), "addressInterfaces", byAddress))) {
            definition.put("addressInterfaces", byAddress);
        } else if (!devices.isEmpty()) {
            definition.put("interfaceBySubnet", true);
            notes.add(
                    first.at,
                    "virtual IP '" + name + "' uses the interfaces " + String.join(" and ", devices)
                            + ". quorum-vip adds each address to the interface whose subnet contains that address. "
                            + "Every machine needs such an interface");
        }
    }

    /** The interface of each address that names one; empty if the machines do not agree on one of them. */
    private static Map<String, String> agreedDevices(Collection<MachineVip> machines) {
        Map<String, String> devices = new LinkedHashMap<>();
        for (MachineVip vip : machines) {
            for (Address address : vip.addresses) {
                String other = devices.putIfAbsent(IpText.of(address.address().ip()), address.device());
                if (other != null && !other.equals(address.device())) {
                    return Map.of();
                }
            }
        }
        devices.keySet()
                .retainAll(machines.iterator().next().addresses.stream()
                        .map(address -> IpText.of(address.address().ip()))
                        .toList());
        devices.values().removeIf(String::isEmpty);
        return devices;
    }

    private static boolean isValid(Map<String, Object> definition) {
        return DefinitionReader.read(Json.tree(definition)) instanceof DefinitionReader.Reading.Read;
    }

    private static List<String> texts(MachineVip vip) {
        return vip.addresses.stream()
                .map(address -> address.address().toString())
                .toList();
    }

    /** keepalived keeps all but the owner's priority within 1 and 254. Here there is no such limit, so the owner stays ahead. */
    private Map<String, Integer> priorities(String name, Map<String, MachineVip> machines) {
        int highest = machines.values().stream()
                .filter(vip -> vip.priority != MachineVip.OWNER)
                .mapToInt(MachineVip::bestPriority)
                .max()
                .orElse(0);
        Map<String, Integer> priorities = new TreeMap<>();
        machines.forEach((machine, vip) -> {
            boolean owner = vip.priority == MachineVip.OWNER;
            priorities.put(machine, owner ? Math.max(MachineVip.OWNER, highest + 1) : vip.bestPriority());
            if (!owner && (vip.bestPriority() >= MachineVip.OWNER || vip.worstPriority() < 1)) {
                notes.add(
                        vip.at,
                        "on node '" + machine + "', weighted checks can move the priority of virtual IP '" + name
                                + "' between " + vip.worstPriority() + " and " + vip.bestPriority()
                                + ". Unlike keepalived, quorum-vip does not limit priorities to the range 1 to 254,"
                                + " so it may choose a different node");
            }
        });
        return priorities;
    }

    /** A check that only some of the machines have, or have in this form, runs on those alone. */
    private static List<Object> checks(Map<String, MachineVip> machines) {
        Map<Check, Set<String>> where = new LinkedHashMap<>();
        machines.forEach((machine, vip) -> vip.checks.forEach(check ->
                where.computeIfAbsent(check, first -> new LinkedHashSet<>()).add(machine)));
        Set<String> taken = new HashSet<>();
        List<Object> checks = new ArrayList<>();
        where.forEach((check, nodes) -> {
            String name = MachineVip.name(check.name(), taken::contains);
            taken.add(name);
            Map<String, Object> fields = new LinkedHashMap<>(Map.of("name", name));
            if (nodes.size() < machines.size()) {
                fields.put("nodes", List.copyOf(nodes));
            }
            fields.putAll(check.fields());
            checks.add(fields);
        });
        return checks;
    }

    /** What goes into the agent's configuration on that machine. */
    Map<String, Object> settings(String machine) {
        Set<Object> commands = new LinkedHashSet<>();
        Map<String, Object> hooks = new LinkedHashMap<>();
        Map<String, List<String>> units = units(machine);
        vips.forEach((name, machines) -> {
            MachineVip vip = machines.get(machine);
            if (vip != null) {
                vip.checks.forEach(check -> check.command().ifPresent(commands::add));
                Map<String, List<String>> programs = hooks(name, vip, units.getOrDefault(name, List.of()));
                if (!programs.isEmpty()) {
                    hooks.put(name, programs);
                }
            }
        });
        Map<String, Object> settings = new LinkedHashMap<>();
        if (!commands.isEmpty()) {
            settings.put(AllowedCommands.KEY, List.copyOf(commands));
        }
        if (!hooks.isEmpty()) {
            settings.put("hooks", hooks);
        }
        if (!units.isEmpty()) {
            Map<String, Object> services = new LinkedHashMap<>();
            units.forEach((name, its) -> services.put(name, Map.of(UnitSettings.UNITS, its)));
            settings.put(UnitSettings.KEY, services);
        }
        return settings;
    }

    /** By the name of the VIP. A unit that several VIPs start can follow none of them. */
    private Map<String, List<String>> units(String machine) {
        Map<String, List<String>> units = new LinkedHashMap<>();
        vips.forEach((name, machines) -> Optional.ofNullable(machines.get(machine))
                .ifPresent(vip -> units.put(name, UnitCommands.started(vip.hooks))));
        List<String> all = units.values().stream().flatMap(List::stream).toList();
        units.values()
                .removeIf(its -> its.isEmpty() || its.stream().anyMatch(unit -> Collections.frequency(all, unit) > 1));
        return units;
    }

    private Map<String, List<String>> hooks(String name, MachineVip vip, List<String> units) {
        Map<String, List<String>> programs = new LinkedHashMap<>();
        vip.hooks.forEach((kind, line) -> {
            if (!units.isEmpty() && (kind.equals("master") || UnitCommands.onlyStops(line, units))) {
                line.translated(0, 2);
                line.explain("a unit's own file sets its user");
                if (kind.equals("master")) {
                    notes.add(
                            line, "imported under 'services', so only the holder can run " + String.join(", ", units));
                }
                return;
            }
            List<String> command = CommandText.of(line, notes);
            if (command.isEmpty()) {
                return;
            }
            programs.put(kind, command);
            String before = (vip.at.keyword().equals("vrrp_instance") ? "INSTANCE " : "GROUP ") + vip.at.word(1);
            if (kind.equals("notify") && !before.equals("INSTANCE " + name)) {
                notes.add(
                        line,
                        "the notify script's first arguments are now 'INSTANCE " + name + "' instead of '" + before
                                + "'");
            }
        });
        return programs;
    }
}
