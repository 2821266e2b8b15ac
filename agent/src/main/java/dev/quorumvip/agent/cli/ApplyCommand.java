package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.VipClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Whether changes were sent in several requests, so that a failure may leave some of them made. */
    private boolean partly;

    @Override
    void run() throws AgentCallException {
        SortedMap<String, VipSpec> wanted = wanted();
        AgentClient client = connection.client();
        try {
            new VipClient(client).retrying(() -> apply(client, wanted)).forEach(this::print);
        } catch (AgentCallException e) {
            throw new CommandFailedException(Answers.failure(e)
                    + (partly ? ". Some changes may have been applied. Run this command again" : ""));
        }
    }

    /** Compares the files with the current definitions, and changes those that differ. Returns what to print. */
    private List<String> apply(AgentClient client, SortedMap<String, VipSpec> wanted) throws AgentCallException {
        Map<String, VipStatus> there = new VipClient(client)
                .current().stream().collect(Collectors.toMap(VipStatus::name, vip -> vip, (a, b) -> a, TreeMap::new));
        ApplyPlan plan = new ApplyPlan();
        List<String> lines = new ArrayList<>();
        String suffix = dryRun ? " (dry run)" : "";
        wanted.forEach((name, spec) -> {
            VipStatus now = there.get(name);
            List<String> changes = changes(now, spec);
            if (changes.isEmpty()) {
                lines.add(name + " unchanged");
            } else {
                long revision = now == null || now.beingDeleted() ? VipClient.ABSENT : now.revision();
                plan.add(new ApplyPlan.Change(name, revision, now == null ? null : now.spec(), spec));
                lines.add(name + (now == null ? " created" : " changed: " + String.join(", ", changes)) + suffix);
            }
        });
        for (VipStatus vip : there.values()) {
            if (prune && !wanted.containsKey(vip.name()) && vip.spec().owner() == null && !vip.beingDeleted()) {
                plan.add(new ApplyPlan.Change(vip.name(), vip.revision(), vip.spec(), null));
                lines.add(vip.name() + " deleted" + suffix);
            }
        }
        List<String> warnings = check(client, plan);
        if (!dryRun) {
            warnings = commit(client, plan);
        }
        return Stream.concat(lines.stream().map(TextTable::clean), warnings.stream())
                .toList();
    }

    /** Lets the agent check all changes before the first is made. Returns its warnings. */
    private List<String> check(AgentClient client, ApplyPlan plan) throws AgentCallException {
        List<String> warnings = new ArrayList<>();
        try {
            for (ApplyRequest request : plan.requests(true)) {
                warnings.addAll(send(client, request));
            }
        } catch (AgentCallException e) {
            if (partly || e.hasReason(ProblemReason.PRECONDITION_FAILED)) {
                throw e;
            }
            if (!e.hasReason(ProblemReason.UNKNOWN_PATH)) {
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

    private List<String> commit(AgentClient client, ApplyPlan plan) throws AgentCallException {
        List<String> warnings = new ArrayList<>();
        List<ApplyRequest> requests = plan.requests(false);
        partly |= requests.size() > 1;
        for (ApplyRequest request : requests) {
            try {
                warnings.addAll(send(client, request));
            } catch (AgentCallException e) {
                if (!e.hasReason(ProblemReason.UNKNOWN_PATH) && !e.hasReason(ProblemReason.FEATURE_LEVEL)) {
                    throw e;
                }
                partly = true;
                warnings.addAll(oneByOne(client, request));
            }
        }
        return warnings;
    }

    private static List<String> send(AgentClient client, ApplyRequest request) throws AgentCallException {
        return VipCommand.warnings(LevelRise.call(client, () -> new VipClient(client).apply(request)));
    }

    /** For a cluster below feature level 3. Deletions come last. */
    private static List<String> oneByOne(AgentClient client, ApplyRequest request) throws AgentCallException {
        VipClient vips = new VipClient(client);
        Map<String, Long> revisions = Objects.requireNonNull(request.ifRevisions());
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, VipSpec> vip : request.set().entrySet()) {
            long revision = Objects.requireNonNull(revisions.get(vip.getKey()));
            warnings.addAll(VipCommand.warnings(
                    LevelRise.call(client, () -> vips.put(vip.getKey(), revision, vip.getValue(), false))));
        }
        for (String name : request.delete()) {
            vips.delete(name, Objects.requireNonNull(revisions.get(name)));
        }
        return warnings;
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
