package dev.quorumvip.agent.cli.keepalived;

import dev.quorumvip.api.DurationText;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out what a keepalived.conf says of a machine's virtual IPs, and notes what has no counterpart. */
final class MachineReader {
    /** As a definition takes them. */
    private static final int MOST_ADDRESSES = 8;

    private static final Pattern ADDRESS =
            Pattern.compile("\\d+(\\.\\d+){3}(/\\d+)?|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*(/\\d+)?");

    /** What VRRP needs and a quorum does not, and what is the same here anyway. */
    private static final Pattern NEEDLESS = Pattern.compile(
            "state|virtual_router_id|advert_int|authentication|version|preempt|accept|debug|native_ipv6|user|interface"
                    + "|router_id|script_user|enable_script_security|dynamic_interfaces|default_interface|init_fail"
                    + "|promote_secondaries|strict_mode|skip_check_adv_addr|check_unicast_src|old_unicast_checksum"
                    + "|notification_email|notification_email_from|smtp_(?:server|helo_name|connect_timeout)"
                    + "|process_names|use_pid_dir|max_auto_priority|global_tracking|sync_group_tracking_weight"
                    + "|down_timer_adverts|track_src_ip|garp_group"
                    + "|(?:garp|gna|unicast|mcast|vrrp|higher_prio|lower_prio|checker|bfd)_\\w+");

    private static final String ROUTES =
            "not taken over: have a program under 'hooks' set it with 'ip', on 'master', and take it away on 'backup'";

    private static final Set<String> HOOKS =
            Set.of("notify_master", "notify_backup", "notify_fault", "notify_stop", "notify");

    private static final Set<String> PROGRAM_FIELDS =
            Set.of("script", "interval", "timeout", "weight", "rise", "fall", "user", "init_fail");

    private final Notes notes;
    private final Map<String, Directive> scripts = new HashMap<>();
    private final Map<String, MachineVip> vips = new LinkedHashMap<>();

    private MachineReader(Notes notes) {
        this.notes = notes;
    }

    /**
     * The machine's virtual IPs.
     *
     * @param machine its name
     * @param notes takes what was left out
     */
    static List<MachineVip> read(String machine, Path file, Notes notes) throws IOException {
        MachineReader reader = new MachineReader(notes);
        List<Directive> all = ConfigReader.read(machine, file);
        all.stream().filter(d -> d.keyword().equals("vrrp_script")).forEach(reader::script);
        all.forEach(reader::topLevel);
        all.stream().filter(d -> d.keyword().equals("vrrp_sync_group")).forEach(reader::group);
        return List.copyOf(reader.vips.values());
    }

    private void topLevel(Directive directive) {
        switch (directive.keyword()) {
            case "vrrp_script", "vrrp_sync_group" -> {}
            case "vrrp_instance" -> instance(directive);
            case "global_defs" -> directive.block().forEach(this::leftOut);
            default -> leftOut(directive);
        }
    }

    private void leftOut(Directive directive) {
        String reason = reason(directive.keyword());
        if (reason != null) {
            notes.add(directive, reason);
        } else if (NEEDLESS.matcher(directive.keyword()).matches()) {
            notes.needless(directive);
        } else {
            notes.add(directive, "unknown, or without a counterpart: nothing was made of it");
        }
    }

    /** Why nothing is made of it, if that is known. */
    private static @Nullable String reason(String keyword) {
        return switch (keyword) {
            case "virtual_server", "virtual_server_group" ->
                "quorum-vip balances no load; keepalived can go on with that alone: 'keepalived --check'";
            case "virtual_routes", "virtual_rules" -> ROUTES;
            case "static_ipaddress", "static_routes", "static_rules" ->
                "belongs into the machine's network configuration";
            case "track_file", "track_process", "track_bfd", "vrrp_track_file", "vrrp_track_process", "bfd_instance" ->
                "not taken over: a health check can run a program that looks at the same";
            case "notify_fifo", "vrrp_notify_fifo" ->
                "there are no pipes: use 'hooks', or follow 'quorumvip events -f -o json'";
            case "smtp_alert" -> "no mails are sent: have a program under 'hooks' do it, or an alert";
            case "use_vmac" -> "neighbours are told the holder's own hardware address";
            case "dont_track_primary" -> "a machine whose interface is down cannot have the virtual IP";
            default -> null;
        };
    }

    private void script(Directive script) {
        scripts.put(script.value(), script);
        script.block().stream()
                .filter(field -> !PROGRAM_FIELDS.contains(field.keyword()))
                .forEach(this::leftOut);
    }

    private void instance(Directive instance) {
        MachineVip vip = new MachineVip(instance);
        String device = field(instance, "interface").orElse("");
        boolean master =
                field(instance, "state").filter("MASTER"::equalsIgnoreCase).isPresent();
        for (Directive line : instance.block()) {
            switch (line.keyword()) {
                case "interface" -> {}
                case "priority" ->
                    number(line).ifPresent(value -> vip.priority += value.intValue() - MachineVip.DEFAULT_PRIORITY);
                case "nopreempt" -> preempt(vip, line, master, Map.of("mode", "never"));
                case "preempt_delay" ->
                    number(line)
                            .filter(seconds -> seconds.signum() > 0)
                            .ifPresent(seconds ->
                                    preempt(vip, line, master, ordered("mode", "delayed", "delay", text(seconds))));
                case "virtual_ipaddress", "virtual_ipaddress_excluded" -> addresses(vip, line, device);
                case "track_script" -> trackScripts(vip, line);
                case "track_interface" -> trackInterfaces(vip, line, device);
                case "virtual_routes" -> routes(vip, line);
                default -> hookOrLeftOut(vip, line);
            }
        }
        if (vip.devices.isEmpty()) {
            notes.add(instance, instance.value() + " has no address: nothing was made of it");
        } else if (vips.putIfAbsent(instance.value(), vip) != null) {
            notes.add(instance, instance.value() + " is there twice: the first counts");
        }
    }

    private void preempt(MachineVip vip, Directive line, boolean master, Map<String, Object> preemption) {
        if (master) {
            notes.add(
                    line, "keepalived ignores it with 'state MASTER'. To have it, change 'preemption' of " + vip.name);
        } else if (!vip.preemption.containsValue("never")) {
            vip.preemption = preemption;
        }
    }

    private void hookOrLeftOut(MachineVip vip, Directive line) {
        String kind = line.keyword().replaceFirst("^notify_", "");
        if (!HOOKS.contains(line.keyword())) {
            leftOut(line);
        } else if (!line.value().isEmpty()) {
            vip.hooks.put(kind, CommandText.split(line.value()));
            if (kind.equals("notify") && !vip.name.equals(vip.at.value())) {
                notes.add(line, "it is told the name " + vip.name + " in place of " + vip.at.value());
            }
        }
    }

    private void addresses(MachineVip vip, Directive block, String device) {
        String last = "";
        List<String> words = block.listed();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            boolean isValue =
                    i > 0 && Set.of("brd", "broadcast", "peer", "label").contains(words.get(i - 1));
            if (ADDRESS.matcher(word).matches() && !isValue) {
                last = word.contains("/") ? word : word + (word.contains(":") ? "/128" : "/32");
                vip.devices.put(last, device);
            } else if (word.equals("dev") && i + 1 < words.size() && !last.isEmpty()) {
                vip.devices.put(last, words.get(++i));
            } else if (last.isEmpty()) {
                notes.add(block, "'" + word + "' is no address");
            }
        }
    }

    /** What is tracked, and the weight that stands beside it. */
    private record Tracked(String name, Optional<String> weight) {
        static List<Tracked> in(Directive block) {
            List<Tracked> tracked = new ArrayList<>();
            List<String> words = block.listed();
            for (int i = 0; i < words.size(); i++) {
                boolean weighted = i + 2 < words.size() && words.get(i + 1).equals("weight");
                tracked.add(new Tracked(words.get(i), weighted ? Optional.of(words.get(i + 2)) : Optional.empty()));
                i += weighted ? 2 : 0;
            }
            return tracked;
        }
    }

    private void trackScripts(MachineVip vip, Directive block) {
        for (Tracked tracked : Tracked.in(block)) {
            Directive script = scripts.get(tracked.name);
            if (script == null || field(script, "script").isEmpty()) {
                notes.add(block, "there is no vrrp_script '" + tracked.name + "' with a script");
            } else {
                String weight = tracked.weight.or(() -> field(script, "weight")).orElse("0");
                check(vip, script.value(), program(script), timing(script), weight);
            }
        }
    }

    private void trackInterfaces(MachineVip vip, Directive block, String device) {
        for (Tracked tracked : Tracked.in(block)) {
            if (!tracked.name.equals(device)) {
                List<String> carrier = List.of("/bin/grep", "-qx", "1", "/sys/class/net/" + tracked.name + "/carrier");
                Map<String, Object> timing = ordered("failures", 1, "successes", 1);
                check(vip, "interface-" + tracked.name, carrier, timing, tracked.weight.orElse("0"));
            }
        }
    }

    private void check(MachineVip vip, String name, List<String> program, Map<String, Object> timing, String weight) {
        Map<String, Object> check = new LinkedHashMap<>();
        check.put("name", MachineVip.name(name));
        check.put("exec", Map.of("command", program));
        check.putAll(timing);
        int points = number(weight).map(BigDecimal::intValue).orElse(0);
        if (points != 0) {
            check.put("weight", -Math.abs(points));
            // What a passing check adds there, a failing one takes away here.
            vip.priority += Math.max(points, 0);
        }
        vip.checks.putIfAbsent(MachineVip.name(name), check);
    }

    /** In the order in which people write them. */
    private static Map<String, Object> ordered(String first, Object value, String second, Object other) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(first, value);
        fields.put(second, other);
        return fields;
    }

    private static List<String> program(Directive script) {
        Directive line = script.block().stream()
                .filter(field -> field.keyword().equals("script"))
                .findFirst()
                .orElseThrow();
        return CommandText.split(line.rest());
    }

    /** A timeout that is longer than the interval is of no use here: a run counts as failed when the next is due. */
    private Map<String, Object> timing(Directive script) {
        BigDecimal interval = field(script, "interval").flatMap(this::number).orElse(BigDecimal.ONE);
        BigDecimal timeout = field(script, "timeout")
                .flatMap(this::number)
                .filter(given -> given.signum() > 0)
                .orElse(interval)
                .min(interval)
                .min(BigDecimal.valueOf(60));
        Map<String, Object> timing = new LinkedHashMap<>();
        timing.put("interval", text(interval));
        timing.put("timeout", text(timeout));
        timing.put("failures", times(script, "fall"));
        timing.put("successes", times(script, "rise"));
        return timing;
    }

    private int times(Directive script, String keyword) {
        return field(script, keyword)
                .flatMap(this::number)
                .map(BigDecimal::intValue)
                .orElse(1);
    }

    /** A default route for what the virtual IP answers is its gateway. */
    private void routes(MachineVip vip, Directive block) {
        for (Directive route : block.block()) {
            List<String> words = route.words();
            int via = Math.max(words.indexOf("via"), words.indexOf("gw"));
            boolean isDefault = Set.of("default", "0.0.0.0/0", "::/0").contains(route.keyword());
            if (isDefault && via > 0 && via + 1 < words.size() && vip.gateway.isEmpty()) {
                vip.gateway = Optional.of(words.get(via + 1));
                notes.add(
                        block,
                        "the default route is the gateway of " + vip.name + " alone; the machine's own traffic"
                                + " keeps its routes");
            } else {
                notes.add(route, ROUTES);
            }
        }
    }

    private void group(Directive group) {
        List<MachineVip> members = new ArrayList<>();
        MachineVip all = new MachineVip(group);
        for (Directive line : group.block()) {
            switch (line.keyword()) {
                case "group" ->
                    line.listed().stream()
                            .map(vips::get)
                            .filter(Objects::nonNull)
                            .forEach(members::add);
                case "track_script" -> trackScripts(all, line);
                case "track_interface" -> trackInterfaces(all, line, "");
                default -> hookOrLeftOut(all, line);
            }
        }
        long addresses =
                members.stream().mapToLong(member -> member.devices.size()).sum();
        if (members.isEmpty()) {
            notes.add(group, "none of its instances is there");
        } else if (addresses > MOST_ADDRESSES) {
            notes.add(
                    group,
                    "a virtual IP has at most " + MOST_ADDRESSES + " addresses, and these instances have " + addresses
                            + ": they are no longer kept together");
        } else {
            for (MachineVip member : members) {
                member.hooks.forEach((kind, program) -> {
                    if (!program.equals(all.hooks.getOrDefault(kind, program))) {
                        notes.add(member.at, "its program for '" + kind + "' is not run: " + all.name + " has one");
                    }
                    all.hooks.putIfAbsent(kind, program);
                });
            }
            all.join(members);
            vips.values().removeAll(members);
            vips.put(group.value(), all);
        }
    }

    private static Optional<String> field(Directive of, String keyword) {
        return of.block().stream()
                .filter(line -> line.keyword().equals(keyword))
                .map(Directive::value)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private Optional<BigDecimal> number(Directive line) {
        Optional<BigDecimal> number = number(line.value());
        if (number.isEmpty()) {
            notes.add(line, "'" + line.value() + "' is no number");
        }
        return number;
    }

    private Optional<BigDecimal> number(String text) {
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static String text(BigDecimal seconds) {
        return DurationText.of(Duration.ofMillis(seconds.movePointRight(3).longValue()));
    }
}
