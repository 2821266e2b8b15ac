package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.IpText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A virtual IP as one machine's configuration has it: an instance, or a group of them. To be filled in. */
final class MachineVip {
    /** VRRP's priority of the address owner, which no weight changes and no other machine reaches (RFC 5798 §5.2.4). */
    static final int OWNER = 255;

    /** Leaves room for a number, within the 63 characters of a name. */
    private static final int LONGEST_NAME = 58;

    /** @param device empty if the configuration names none */
    record Address(VipAddress address, String device) {
        /** Equal for the same address. A link-local address is another one on each interface. */
        String key() {
            return IpText.of(address.ip()) + (address.ip().isLinkLocalAddress() ? "%" + device : "");
        }
    }

    /**
     * @param fields as a definition has them, without the name
     * @param bonus what it adds to the priority while it passes
     */
    record Check(String name, Map<String, Object> fields, int bonus) {
        /** Empty if the check runs no program. */
        Optional<Object> command() {
            return Optional.ofNullable(((Map<?, ?>) fields.getOrDefault("exec", Map.of())).get("command"));
        }

        int penalty() {
            return -(Integer) fields.getOrDefault("weight", 0);
        }
    }

    final Directive at;
    final List<Address> addresses = new ArrayList<>();
    final List<Check> checks = new ArrayList<>();

    /** Without any weight. */
    int priority;

    /** Further fields of a definition, by name: {@code preemption}, {@code announcement} and {@code gateway}. */
    final Map<String, Object> fields = new LinkedHashMap<>();

    /** The lines that name programs, by the hook's name in the agent's configuration. */
    final Map<String, Directive> hooks = new LinkedHashMap<>();

    MachineVip(Directive at) {
        this.at = at;
    }

    /** The priority while all checks pass. */
    int bestPriority() {
        return priority + checks.stream().mapToInt(Check::bonus).sum();
    }

    /** The priority while all checks fail. */
    int worstPriority() {
        return bestPriority() - checks.stream().mapToInt(Check::penalty).sum();
    }

    /** A name as definitions have them, such as {@code vi-1} for {@code VI_1}, with a number if it is taken. */
    static String name(String written, Predicate<String> taken) {
        String label = written.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String cut = label.substring(0, Math.min(label.length(), LONGEST_NAME)).replaceAll("^-|-$", "");
        String first = cut.isEmpty() ? "vip" : cut;
        String name = first;
        for (int i = 2; taken.test(name); i++) {
            name = first + "-" + i;
        }
        return name;
    }
}
