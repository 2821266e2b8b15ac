package dev.quorumvip.cli;

import dev.quorumvip.cli.completion.CompletionCommand;
import dev.quorumvip.cli.doctor.DoctorCommand;
import dev.quorumvip.cli.events.EventsCommand;
import dev.quorumvip.cli.keepalived.ImportCommand;
import dev.quorumvip.cli.manifest.ManifestCommand;
import dev.quorumvip.cli.members.FinishUpgradeCommand;
import dev.quorumvip.cli.members.MembersCommand;
import dev.quorumvip.cli.members.NodeCommand;
import dev.quorumvip.cli.recover.RecoverCommand;
import dev.quorumvip.cli.report.BugReportCommand;
import dev.quorumvip.cli.setup.ClearCommand;
import dev.quorumvip.cli.setup.InitCommand;
import dev.quorumvip.cli.setup.JoinCommand;
import dev.quorumvip.cli.setup.ResetCommand;
import dev.quorumvip.cli.start.ElectCommand;
import dev.quorumvip.cli.start.ListUnitsCommand;
import dev.quorumvip.cli.start.ReloadCommand;
import dev.quorumvip.cli.start.StartCommand;
import dev.quorumvip.cli.status.HealthCommand;
import dev.quorumvip.cli.status.StatusCommand;
import dev.quorumvip.cli.vip.ApplyCommand;
import dev.quorumvip.cli.vip.RebalanceCommand;
import dev.quorumvip.cli.vip.VipCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Commands under one heading of {@code quorumvip --help}. */
record CommandGroup(String heading, List<Class<?>> commands) {
    /** All commands, in the order of the help and of the manual page. */
    static final List<CommandGroup> ALL = List.of(
            new CommandGroup(
                    "First steps",
                    List.of(InitCommand.class, JoinCommand.class, StatusCommand.class, DoctorCommand.class)),
            new CommandGroup(
                    "Virtual IPs",
                    List.of(
                            VipCommand.class,
                            ApplyCommand.class,
                            HealthCommand.class,
                            EventsCommand.class,
                            RebalanceCommand.class)),
            new CommandGroup(
                    "Machines",
                    List.of(
                            MembersCommand.class,
                            NodeCommand.class,
                            FinishUpgradeCommand.class,
                            RecoverCommand.class,
                            ResetCommand.class,
                            ClearCommand.class)),
            new CommandGroup("Services", List.of(StartCommand.class, ElectCommand.class, ReloadCommand.class)),
            new CommandGroup(
                    "Tools",
                    List.of(
                            BugReportCommand.class,
                            ImportCommand.class,
                            ManifestCommand.class,
                            CompletionCommand.class,
                            ListUnitsCommand.class,
                            RehearseCommand.class)));

    private static final String MORE =
            "%nRun 'quorumvip COMMAND --help' for a command's options.%nRun 'man quorumvip' for examples.%n";

    /** Replaces the program's list of commands. Call it after they were added, or they would inherit it. */
    static void listIn(CommandLine program) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(program.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::list);
        program.getCommandSpec().usageMessage().sectionMap(sections);
    }

    private static String list(Help help) {
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : ALL) {
            Help.TextTable table = Help.TextTable.forColumns(
                    help.colorScheme(),
                    new Help.Column(14, 2, Help.Column.Overflow.SPAN),
                    new Help.Column(help.commandSpec().usageMessage().width() - 14, 0, Help.Column.Overflow.WRAP));
            table.indentWrappedLines = 0;
            for (Class<?> type : group.commands) {
                Command command = type.getAnnotation(Command.class);
                if (!command.hidden()) {
                    table.addRowValues(command.name(), command.description()[0].split("\\.( |$)", 2)[0]);
                }
            }
            text.append(help.createHeading("%n%s:%n", group.heading)).append(table);
        }
        return text.append(help.createHeading(MORE)).toString();
    }
}
