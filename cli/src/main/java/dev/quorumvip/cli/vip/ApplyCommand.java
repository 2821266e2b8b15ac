package dev.quorumvip.cli.vip;

import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.OutputOption;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.FailureText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.VipClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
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
public final class ApplyCommand extends PrintingCommand {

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

    @Option(names = "--validate", description = "Only check the files. This needs no cluster.")
    private boolean validate;

    @Mixin
    private OutageGuard guard = new OutageGuard();

    @Mixin
    private OutputOption output = new OutputOption();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    /** Whether changes were sent in several requests, so that a failure may leave some of them made. */
    private boolean partly;

    @Override
    protected void run() throws AgentCallException {
        SortedMap<String, VipSpec> wanted = wanted();
        if (validate) {
            show(ApplyReport.ofValid(wanted.keySet()));
            return;
        }
        AgentClient client = connection.client();
        try {
            show(new VipClient(client).retrying(() -> apply(client, wanted)));
        } catch (AgentCallException e) {
            throw new CommandFailedException(
                    FailureText.of(e) + (partly ? ". Some changes may have been applied. Run this command again" : ""));
        }
    }

    private void show(ApplyReport report) {
        if (output.json()) {
            print(ApplyReport.json(report));
        } else {
            report.lines().forEach(this::print);
        }
    }

    /** Compares the files with the current definitions, and changes those that differ. Returns what to print. */
    private ApplyReport apply(AgentClient client, SortedMap<String, VipSpec> wanted) throws AgentCallException {
        Map<String, VipStatus> there = new VipClient(client)
                .current().stream().collect(Collectors.toMap(VipStatus::name, vip -> vip, (a, b) -> a, TreeMap::new));
        ApplyPlan plan = new ApplyPlan();
        List<ApplyReport.Vip> results = new ArrayList<>();
        wanted.forEach((name, spec) -> {
            VipStatus now = there.get(name);
            List<String> changes = changes(now, spec);
            if (changes.isEmpty()) {
                results.add(ApplyReport.Vip.of(name, "unchanged"));
            } else {
                long revision = now == null || now.beingDeleted() ? VipClient.ABSENT : now.revision();
                plan.add(new ApplyPlan.Change(name, revision, now == null ? null : now.spec(), spec));
                results.add(
                        now == null || now.beingDeleted()
                                ? ApplyReport.Vip.of(name, "created")
                                : ApplyReport.Vip.changed(name, changes, now.spec(), spec));
            }
        });
        for (VipStatus vip : there.values()) {
            if (prune && !wanted.containsKey(vip.name()) && vip.spec().owner() == null && !vip.beingDeleted()) {
                plan.add(new ApplyPlan.Change(vip.name(), vip.revision(), vip.spec(), null));
                results.add(ApplyReport.Vip.of(vip.name(), "deleted"));
            }
        }
        List<Accepted> checked = check(client, plan);
        List<String> outages = all(checked, Accepted::outages);
        guard.refuse(outages, partly, "Correct the files");
        List<String> warnings = new ArrayList<>(outages);
        warnings.addAll(all(dryRun ? checked : commit(client, plan), Accepted::warnings));
        return ApplyReport.of(dryRun, results, warnings);
    }

    private static List<String> all(List<Accepted> answers, Function<Accepted, @Nullable List<String>> texts) {
        return answers.stream()
                .flatMap(answer -> Objects.requireNonNullElse(texts.apply(answer), List.<String>of()).stream())
                .toList();
    }

    /** Lets the agent check all changes before the first is made. */
    private List<Accepted> check(AgentClient client, ApplyPlan plan) throws AgentCallException {
        List<Accepted> answers = new ArrayList<>();
        try {
            for (ApplyRequest request : plan.requests(true)) {
                answers.add(new VipClient(client).apply(request));
            }
        } catch (AgentCallException e) {
            OutageGuard.refuseUnfinished(client, e, partly);
            if (partly || e.hasReason(ProblemReason.PRECONDITION_FAILED)) {
                throw e;
            }
            throw new CommandFailedException(
                    "nothing was changed\n  " + FailureText.of(e).replace("\n", "\n  "));
        }
        return answers;
    }

    private List<Accepted> commit(AgentClient client, ApplyPlan plan) throws AgentCallException {
        List<Accepted> answers = new ArrayList<>();
        List<ApplyRequest> requests = plan.requests(false);
        partly |= requests.size() > 1;
        for (ApplyRequest request : requests) {
            answers.add(new VipClient(client).apply(request));
        }
        return answers;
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
        if (validate) {
            Map<String, String> users = new HashMap<>();
            // Otherwise the agent checks this.
            wanted.forEach((name, spec) -> {
                VipName.problemOf("name", name).ifPresent(problem -> problems.add(name + ": " + problem.message()));
                for (String address : Objects.requireNonNull(spec.addresses())) {
                    String other = users.put(address.replaceFirst("/.*", ""), name);
                    if (other != null
                            && !DefinitionFiles.mayShare(address, spec, Objects.requireNonNull(wanted.get(other)))) {
                        problems.add(name + ".addresses: " + other + " also has " + address);
                    }
                }
            });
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
