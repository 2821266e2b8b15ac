package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.DefinitionFiles;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorumvip apply}. */
@Command(
        name = "apply",
        description =
                "Have the cluster's virtual IPs be as in files: those that differ are set, the others left alone. A file has"
                        + " definitions by name under 'vips:', as 'quorumvip vip list -o yaml' prints them; or one definition, which has the"
                        + " file's name.")
final class ApplyCommand extends PrintingCommand {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE|DIR",
            required = true,
            description = "YAML or JSON, or a directory with such files; may be repeated")
    private List<Path> files = List.of();

    @Option(
            names = "--prune",
            description = "delete those that are in none of the files, but for those that have an owner")
    private boolean prune;

    @Option(names = "--dry-run", description = "say what would be done, and do nothing")
    private boolean dryRun;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    void run() throws AgentCallException {
        SortedMap<String, VipSpec> wanted = wanted();
        AgentClient client = connection.client();
        Map<String, VipStatus> there = client.get(VipCommand.PATH, VipList.class).vips().stream()
                .collect(Collectors.toMap(VipStatus::name, vip -> vip, (a, b) -> a, TreeMap::new));
        List<String> refused = new ArrayList<>();
        for (Map.Entry<String, VipSpec> vip : wanted.entrySet()) {
            List<String> changes = changes(there.get(vip.getKey()), vip.getValue());
            if (changes.isEmpty()) {
                print(TextTable.clean(vip.getKey() + " unchanged"));
            } else {
                String what = there.containsKey(vip.getKey()) ? " changed: " + String.join(", ", changes) : " created";
                attempt(client, vip.getKey(), what, vip.getValue(), refused);
            }
        }
        for (VipStatus vip : there.values()) {
            if (prune && !wanted.containsKey(vip.name()) && vip.spec().owner() == null && !vip.beingDeleted()) {
                attempt(client, vip.name(), " deleted", null, refused);
            }
        }
        if (!refused.isEmpty()) {
            throw new CommandFailedException(String.join("\nerror: ", refused));
        }
    }

    /** All problems of all files, before anything is done. */
    private SortedMap<String, VipSpec> wanted() {
        SortedMap<String, VipSpec> wanted = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (Path file : files) {
            try {
                DefinitionFiles.read(file).forEach((name, definition) -> {
                    try {
                        if (wanted.put(name, DefinitionFiles.complete(definition)) != null) {
                            problems.add(name + " is defined twice");
                        }
                    } catch (IllegalArgumentException e) {
                        String.valueOf(e.getMessage())
                                .lines()
                                .forEach(line -> problems.add(file + ": " + name + "." + line));
                    }
                });
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (!problems.isEmpty()) {
            throw CommandFailedException.usage("nothing was changed\n  " + String.join("\n  ", problems));
        }
        return wanted;
    }

    private static List<String> changes(@Nullable VipStatus now, VipSpec wanted) {
        return now == null || now.beingDeleted() ? List.of("all") : DefinitionFiles.differences(now.spec(), wanted);
    }

    /** @param wanted null to delete it */
    private void attempt(AgentClient client, String vip, String what, @Nullable VipSpec wanted, List<String> refused) {
        String line = TextTable.clean(vip + what);
        if (dryRun) {
            print(line + " (dry run)");
            return;
        }
        try {
            String path = VipCommand.path(vip);
            byte[] answer = wanted == null ? client.delete(path) : LevelRise.put(client, path, wanted);
            print(line);
            VipCommand.warnings(client, answer).forEach(this::print);
        } catch (AgentCallException e) {
            refused.add(vip + ": " + Answers.failure(e));
        }
    }
}
