package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.DefinitionFiles;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.ProblemReason;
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
        description = "Create or update virtual IPs from files. The command applies either all changes or none. A "
                + "file can contain the output of 'quorumvip vip list -o yaml', VirtualIP manifests, or a single"
                + " definition. A single definition takes its name from the file name.")
final class ApplyCommand extends PrintingCommand {
    private static final String PATH = "/v1/apply";

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE|DIR",
            required = true,
            description =
                    "A YAML or JSON file, or a directory of such files. Use '-f -' to read standard input. Can be repeated.")
    private List<Path> files = List.of();

    @Option(
            names = "--prune",
            description = "Delete the virtual IPs that the files do not define. A virtual IP is kept if another "
                    + "program owns it, for example the Kubernetes operator.")
    private boolean prune;

    @Option(names = "--dry-run", description = "Validate and print the changes, but do not apply them.")
    private boolean dryRun;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    void run() throws AgentCallException {
        SortedMap<String, VipSpec> wanted = wanted();
        AgentClient client = connection.client();
        Map<String, VipStatus> there = client.get(VipCommand.PATH, VipList.class).vips().stream()
                .collect(Collectors.toMap(VipStatus::name, vip -> vip, (a, b) -> a, TreeMap::new));
        ApplyPlan plan = new ApplyPlan();
        List<String> lines = new ArrayList<>();
        String suffix = dryRun ? " (dry run)" : "";
        wanted.forEach((name, spec) -> {
            VipStatus now = there.get(name);
            List<String> changes = changes(now, spec);
            if (changes.isEmpty()) {
                lines.add(name + " unchanged");
            } else {
                plan.add(new ApplyPlan.Change(name, now == null ? null : now.spec(), spec));
                lines.add(name + (now == null ? " created" : " changed: " + String.join(", ", changes)) + suffix);
            }
        });
        for (VipStatus vip : there.values()) {
            if (prune && !wanted.containsKey(vip.name()) && vip.spec().owner() == null && !vip.beingDeleted()) {
                plan.add(new ApplyPlan.Change(vip.name(), vip.spec(), null));
                lines.add(vip.name() + " deleted" + suffix);
            }
        }
        List<String> warnings = check(client, plan);
        if (!dryRun) {
            warnings = commit(client, plan);
        }
        lines.forEach(line -> print(TextTable.clean(line)));
        warnings.forEach(this::print);
    }

    /** Lets the agent check all changes before the first is made. Returns its warnings. */
    private static List<String> check(AgentClient client, ApplyPlan plan) {
        List<String> warnings = new ArrayList<>();
        try {
            for (ApplyRequest request : plan.requests(true)) {
                warnings.addAll(VipCommand.warnings(client, LevelRise.call(client, () -> client.post(PATH, request))));
            }
        } catch (AgentCallException e) {
            if (!refusedFor(e, ProblemReason.UNKNOWN_PATH)) {
                throw new CommandFailedException(
                        "nothing was changed\n  " + Answers.failure(e).replace("\n", "\n  "));
            }
            if (!plan.sharingAnAddress().isEmpty()) {
                throw new CommandFailedException(
                        "nothing was changed: virtual IPs " + String.join(", ", plan.sharingAnAddress())
                                + " share an address, and the agent is too old to change them in one step. "
                                + "Upgrade the agent");
            }
        }
        return warnings;
    }

    private static List<String> commit(AgentClient client, ApplyPlan plan) {
        List<String> warnings = new ArrayList<>();
        List<ApplyRequest> requests = plan.requests(false);
        boolean inSteps = requests.size() > 1;
        try {
            for (ApplyRequest request : requests) {
                try {
                    warnings.addAll(
                            VipCommand.warnings(client, LevelRise.call(client, () -> client.post(PATH, request))));
                } catch (AgentCallException e) {
                    if (!refusedFor(e, ProblemReason.UNKNOWN_PATH) && !refusedFor(e, ProblemReason.FEATURE_LEVEL)) {
                        throw e;
                    }
                    inSteps = true;
                    warnings.addAll(oneByOne(client, request));
                }
            }
        } catch (AgentCallException e) {
            throw new CommandFailedException(Answers.failure(e)
                    + (inSteps ? ". Some changes may have been applied. Run this command again" : ""));
        }
        return warnings;
    }

    /** For a cluster below feature level 3. Deletions come last. */
    private static List<String> oneByOne(AgentClient client, ApplyRequest request) throws AgentCallException {
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, VipSpec> vip : request.set().entrySet()) {
            warnings.addAll(
                    VipCommand.warnings(client, LevelRise.put(client, VipCommand.path(vip.getKey()), vip.getValue())));
        }
        for (String name : request.delete()) {
            client.delete(VipCommand.path(name));
        }
        return warnings;
    }

    private static boolean refusedFor(AgentCallException failure, ProblemReason reason) {
        return failure.reason().filter(reason::equals).isPresent();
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
        if (problems.isEmpty() && wanted.isEmpty()) {
            problems.add("the files define no virtual IP. To delete the last virtual IP, use 'quorumvip vip delete'");
        }
        if (!problems.isEmpty()) {
            throw CommandFailedException.usage("nothing was changed\n  " + String.join("\n  ", problems));
        }
        return wanted;
    }

    private static List<String> changes(@Nullable VipStatus now, VipSpec wanted) {
        return now == null || now.beingDeleted() ? List.of("all") : DefinitionFiles.differences(now.spec(), wanted);
    }
}
