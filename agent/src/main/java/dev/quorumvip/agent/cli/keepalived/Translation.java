package dev.quorumvip.agent.cli.keepalived;

import dev.quorumvip.agent.app.config.ConfigDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes of what each machine has one definition for each virtual IP, and of each machine's programs its hooks. Instances
 * of several machines are one virtual IP if they share an address.
 */
final class Translation {
    private final Notes notes;

    /** The same virtual IP on each machine that has it. */
    private final Map<String, Map<String, MachineVip>> vips = new LinkedHashMap<>();

    /** @param notes takes what the machines do not agree on */
    Translation(Map<String, List<MachineVip>> byMachine, Notes notes) {
        this.notes = notes;
        byMachine.forEach((machine, all) -> all.forEach(vip -> named(vip).put(machine, vip)));
    }

    private Map<String, MachineVip> named(MachineVip vip) {
        for (Map<String, MachineVip> known : vips.values()) {
            if (known.values().stream().anyMatch(other -> !disjoint(other.devices.keySet(), vip.devices.keySet()))) {
                return known;
            }
        }
        String name = vip.name;
        for (int i = 2; vips.containsKey(name); i++) {
            name = vip.name + "-" + i;
        }
        Map<String, MachineVip> machines = new LinkedHashMap<>();
        vips.put(name, machines);
        return machines;
    }

    private static boolean disjoint(Set<String> some, Set<String> others) {
        Set<String> ips = new LinkedHashSet<>();
        some.forEach(address -> ips.add(address.replaceFirst("/.*", "")));
        return others.stream().noneMatch(address -> ips.contains(address.replaceFirst("/.*", "")));
    }

    /** A file for {@code quorumvip apply}. */
    String definitions() {
        Map<String, Object> all = new LinkedHashMap<>();
        vips.forEach((name, machines) -> all.put(name, definition(name, machines)));
        return ConfigDraft.text(Map.of("vips", all));
    }

    private Map<String, Object> definition(String name, Map<String, MachineVip> machines) {
        MachineVip first = machines.values().iterator().next();
        Map<String, Object> definition = new LinkedHashMap<>();
        definition.put("addresses", List.copyOf(first.devices.keySet()));
        Set<String> devices = new LinkedHashSet<>();
        Map<String, Integer> priorities = new TreeMap<>();
        Map<String, Map<String, Object>> checks = new LinkedHashMap<>();
        MachineVip preferred = first;
        for (Map.Entry<String, MachineVip> each : machines.entrySet()) {
            MachineVip vip = each.getValue();
            devices.addAll(vip.devices.values());
            priorities.put(each.getKey(), vip.priority);
            vip.checks.forEach(checks::putIfAbsent);
            preferred = vip.priority > preferred.priority ? vip : preferred;
            if (!vip.devices.keySet().equals(first.devices.keySet())) {
                notes.add(
                        vip.at,
                        each.getKey() + " has other addresses: those of "
                                + machines.keySet().iterator().next() + " count");
            }
        }
        machines.forEach((machine, vip) -> {
            if (!vip.checks.equals(checks)) {
                notes.add(
                        vip.at,
                        "the health checks of " + name + " run on every machine, and " + machine
                                + " has others or none");
            }
        });
        if (devices.size() == 1 && !devices.contains("")) {
            definition.put("interface", devices.iterator().next());
        } else {
            definition.put("interfaceBySubnet", true);
            notes.add(
                    first.at,
                    name + " is on " + String.join(" and ", devices)
                            + ": each address goes to the interface with an address"
                            + " in its subnet, which every machine must have");
        }
        first.gateway.ifPresent(gateway -> definition.put("gateway", gateway));
        definition.put("priorities", priorities);
        // The one that comes back is asked whether it takes the virtual IP, and that is the one with the highest
        // priority.
        definition.put("preemption", preferred.preemption);
        if (!checks.isEmpty()) {
            definition.put("healthChecks", new ArrayList<>(checks.values()));
        }
        ConfigDraft.problemsOf(definition).forEach(problem -> notes.add(first.at, "WRONG: " + problem.message()));
        return definition;
    }

    /** What goes into the agent's configuration on that machine; empty if nothing does. */
    String settings(String machine) {
        Map<String, Object> settings = new LinkedHashMap<>();
        if (vips.values().stream()
                .flatMap(machines -> machines.values().stream())
                .anyMatch(vip -> !vip.checks.isEmpty())) {
            settings.put("allow-exec-checks", true);
        }
        Map<String, Object> hooks = new LinkedHashMap<>();
        vips.forEach((name, machines) -> {
            MachineVip vip = machines.get(machine);
            if (vip != null && !vip.hooks.isEmpty()) {
                hooks.put(name, vip.hooks);
            }
        });
        if (!hooks.isEmpty()) {
            settings.put("hooks", hooks);
        }
        return settings.isEmpty() ? "" : ConfigDraft.text(settings);
    }
}
