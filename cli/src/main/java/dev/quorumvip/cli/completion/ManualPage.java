package dev.quorumvip.cli.completion;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The manual page, in the format of man(7). An option that several commands share is described once. */
final class ManualPage {
    private static final String CLIENT_OPTIONS = "CLIENT OPTIONS";

    /** Of the commands that call an agent. */
    private static final List<String> CLIENT =
            List.of("--http", "--timeout", "--tls-cert-file", "--tls-key-file", "--tls-ca-file");

    /** These describe the options that they share with other commands. */
    private static final List<String> PRIMARY = List.of("quorumvip start", "quorumvip vip set");

    /** Paragraphs of a sentence and its commands. */
    private static final String EXAMPLES = """
            Create a cluster with its first virtual IP, as root:
            quorumvip init 192.0.2.5/24

            On each of two more machines, run the command that init prints:
            quorumvip join 192.0.2.11 --token TOKEN

            Check the cluster and this machine:
            quorumvip status
            quorumvip doctor

            Add a virtual IP that stays on a machine with a running web server:
            quorumvip vip set web 192.0.2.6/24 --check http=tcp://127.0.0.1:80

            Move the virtual IP, and see how long the move took:
            quorumvip vip move web --to node2
            quorumvip events --vip web

            Keep the virtual IP in place while the web server restarts:
            quorumvip vip pause web
            systemctl restart nginx
            quorumvip vip resume web

            Drain a machine for maintenance, and undrain it afterwards:
            quorumvip node drain node2
            quorumvip node undrain node2

            Apply changed hooks, labels, log level or allowed check commands:
            systemctl reload quorumvip
            """;

    private static final String FILES = """
            .SH SIGNALS
            .TP
            SIGHUP
            The agent reloads its configuration file.
            .TP
            SIGTERM, SIGINT
            The agent hands its virtual IPs over to other nodes, and stops.
            .SH FILES
            .TP
            .I /etc/quorumvip/quorumvip.yaml
            The agent's configuration.
            .TP
            .I /etc/quorumvip/cluster.secret
            The secret that all agents of the cluster share.
            .TP
            .I /var/lib/quorumvip
            The agent's data directory, with its identity, lease state and Raft log.
            .SH EXIT STATUS
            .TP
            0
            The command succeeded.
            .TP
            1
            The command failed. For example, the agent refused the request or was unreachable.
            .TP
            2
            The command line or the configuration is invalid.
            .TP
            78
            The agent cannot start because the machine is not set up, was cloned, or has a new address.
            .SH SEE ALSO
            .BR systemctl (1),
            .BR journalctl (1),
            .BR ip (8)
            """;

    private final StringBuilder page = new StringBuilder();

    /** The commands without subcommands, by their full names. */
    private final Map<String, CommandSpec> commands = new LinkedHashMap<>();

    /** The section or command that describes each option, by the option's text. */
    private final Map<String, String> places = new HashMap<>();

    private ManualPage() {}

    static String of(CommandSpec program) {
        ManualPage manual = new ManualPage();
        manual.page
                .append(".TH QUORUMVIP 8 \"\" \"")
                .append(program.version()[0])
                .append("\"\n");
        manual.section("NAME").text("quorumvip \\- " + escaped(Texts.first(Texts.of(program))));
        manual.section("SYNOPSIS").text("\\fBquorumvip\\fR \\fICOMMAND\\fR [\\fIOPTION\\fR...]");
        manual.section("DESCRIPTION").text(escaped(Texts.of(program)));
        manual.collect(program, program.name());
        manual.section("EXAMPLES").examples();
        manual.section(CLIENT_OPTIONS).clientOptions();
        manual.section("COMMANDS").commands();
        return manual.page.append(FILES).toString();
    }

    private void collect(CommandSpec command, String path) {
        if (command.subcommands().isEmpty()) {
            commands.put(path, command);
        }
        Texts.commands(command).forEach((name, sub) -> collect(sub, path + " " + name));
    }

    private void examples() {
        for (String example : EXAMPLES.split("\n\n", -1)) {
            List<String> lines = example.lines().map(ManualPage::escaped).toList();
            text(".PP\n" + lines.getFirst() + "\n.RS\n.EX");
            lines.stream().skip(1).forEach(this::text);
            text(".EE\n.RE");
        }
    }

    private void clientOptions() {
        text("Commands that call an agent take these options.");
        for (String name : CLIENT) {
            OptionSpec option = command("quorumvip status").findOption(name);
            places.put(key(option), CLIENT_OPTIONS);
            entry(names(option), Texts.of(option));
        }
    }

    private void commands() {
        Stream.concat(PRIMARY.stream(), commands.keySet().stream())
                .forEach(path -> options(command(path)).forEach(option -> places.putIfAbsent(key(option), path)));
        commands.forEach(this::add);
    }

    private void add(String path, CommandSpec command) {
        text(".SS \"" + escaped(path + parameters(command.positionalParameters())) + "\"");
        text(escaped(Texts.of(command)));
        Map<String, List<OptionSpec>> byPlace = options(command).stream()
                .collect(Collectors.groupingBy(
                        option -> places.getOrDefault(key(option), path), LinkedHashMap::new, Collectors.toList()));
        List<OptionSpec> own = new ArrayList<>();
        byPlace.forEach((place, options) -> {
            // A single option is hardly longer than a reference to it.
            if (place.equals(path) || options.size() == 1) {
                own.addAll(options);
            } else {
                text(escaped(reference(place, options)));
            }
        });
        command.positionalParameters().forEach(each -> entry(each.paramLabel(), Texts.of(each)));
        own.forEach(option -> entry(names(option), Texts.of(option)));
    }

    private String reference(String place, List<OptionSpec> shared) {
        if (place.equals(CLIENT_OPTIONS)) {
            return "See " + CLIENT_OPTIONS + ".";
        }
        List<String> names = shared.stream().map(OptionSpec::longestName).toList();
        List<String> others = options(command(place)).stream()
                .map(OptionSpec::longestName)
                .filter(name -> !names.contains(name))
                .toList();
        if (others.size() < 2) {
            return "Takes the options of " + place + (others.isEmpty() ? "." : ", except " + others.getFirst() + ".");
        }
        return "See " + place + " for " + String.join(", ", names) + ".";
    }

    private CommandSpec command(String path) {
        return Objects.requireNonNull(commands.get(path), path);
    }

    private static List<OptionSpec> options(CommandSpec command) {
        return Texts.options(command).stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp())
                .toList();
    }

    private static String key(OptionSpec option) {
        return names(option) + " " + Texts.of(option);
    }

    private static String parameters(List<PositionalParamSpec> parameters) {
        StringBuilder text = new StringBuilder();
        parameters.forEach(each -> text.append(' ')
                .append(each.required() ? each.paramLabel() : "[" + each.paramLabel() + "]")
                .append(each.arity().max() > 1 ? "..." : ""));
        return text.toString();
    }

    private static String names(OptionSpec option) {
        return String.join(", ", Arrays.asList(option.names()))
                + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
    }

    private void entry(String name, String description) {
        page.append(".TP\n\\fB").append(escaped(name)).append("\\fR\n");
        text(escaped(description));
    }

    private ManualPage section(String name) {
        page.append(".SH ").append(name).append('\n');
        return this;
    }

    private void text(String text) {
        page.append(text).append('\n');
    }

    /** A hyphen would become another character, and a dot or an apostrophe at the beginning of a line a request. */
    private static String escaped(String text) {
        String plain = text.replace("\\", "\\e").replace("-", "\\-");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
