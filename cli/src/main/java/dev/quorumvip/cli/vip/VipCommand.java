package dev.quorumvip.cli.vip;

import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MoveRequest;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.QuorumVip;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.FailureText;
import dev.quorumvip.cli.connection.Polling;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.connection.WaitOption;
import dev.quorumvip.cli.terminal.Editor;
import dev.quorumvip.cli.terminal.Terminal;
import dev.quorumvip.cli.text.TextTable;
import dev.quorumvip.cli.text.VipText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.VipClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorumvip vip}. {@link QuorumVip#commandLine} adds the subcommands. */
@Command(
        name = "vip",
        addMethodSubcommands = false,
        description = "List, create, change, move, pause and delete virtual IPs.")
public final class VipCommand extends PrintingCommand {
    /** Of all virtual IPs in the REST interface. */
    private static final String TAKE_OVER = "?takeOver=true";

    private static final String OWNED =
            "Proceed even if another program, such as the Kubernetes operator, owns the virtual IP.";
    private static final String CORRECT_IT = "Correct the definition";
    private static final Duration ASK_AGAIN = Duration.ofMillis(20);

    private final Editor editor;

    public VipCommand() {
        this(Editor.of(System.getenv()));
    }

    public VipCommand(Editor editor) {
        this.editor = editor;
    }

    @Override
    protected void run() {
        throw wrongUsage("missing command: list, show, holds, set, patch, edit, move, pause, resume or delete");
    }

    @Command(name = "list", description = "List the virtual IPs and the nodes that hold them.")
    void list(@Mixin ConnectionOptions connection, @Mixin VipOutputOption output) throws AgentCallException {
        AgentClient client = connection.client();
        print(
                switch (output.form()) {
                    case JSON -> ResponseText.json(client, ApiPaths.VIPS);
                    case YAML -> yaml(client.get(ApiPaths.VIPS, VipList.class));
                    case TABLE -> Terminal.coloured(ResponseText.vips(client, Instant.now()));
                });
    }

    /** The definitions by name, without those of virtual IPs that are being deleted. */
    public static SortedMap<String, VipSpec> specs(List<VipStatus> vips) {
        SortedMap<String, VipSpec> specs = new TreeMap<>();
        vips.stream().filter(vip -> !vip.beingDeleted()).forEach(vip -> specs.put(vip.name(), vip.spec()));
        return specs;
    }

    private String yaml(VipList list) {
        String text = DefinitionFiles.text(specs(list.vips())).stripTrailing();
        if (Boolean.TRUE.equals(list.confirmed())) {
            return text;
        }
        printError("WARNING: " + VipText.UNCONFIRMED);
        return "# " + VipText.UNCONFIRMED + "\n" + text;
    }

    @Command(
            name = "set",
            description = "Create or replace a virtual IP. Settings that you omit return to their "
                    + "defaults. To change single settings, use 'vip patch' or 'vip edit'.")
    void set(
            @Parameters(
                            paramLabel = "NAME",
                            description = "The name of the virtual IP. The name must be a DNS label, such as web-1.")
                    String name,
            @Parameters(
                            paramLabel = "ADDRESS/PREFIX",
                            arity = "0..*",
                            description =
                                    "The address, such as 10.0.0.5/24. If you give several addresses, they always move together.")
                    @Nullable
                    List<String> addresses,
            @Option(
                            names = {"-f", "--file"},
                            paramLabel = "FILE",
                            description =
                                    "Read the whole definition from a YAML or JSON file instead of the command line. The "
                                            + "file can be the output of 'vip show -o yaml' or 'vip show -o json'.")
                    @Nullable
                    Path file,
            @Option(names = "--take-over", description = OWNED) boolean takeOver,
            @Mixin OutageGuard guard,
            @Mixin VipSetOptions options,
            @Mixin ConnectionOptions connection)
            throws AgentCallException, IOException {
        List<String> given = addresses == null ? List.of() : addresses;
        if (given.isEmpty() == (file == null)) {
            throw wrongUsage("give addresses, or a file with --file" + (file == null ? "" : ", not both"));
        }
        AgentClient client = connection.client();
        Object wanted = file == null ? options.spec(given) : DefinitionFiles.readOne(file);
        Optional<VipSpec> before = lastKnown(client, name);
        if (before.isPresent()) {
            guard.check(client, name, wanted, CORRECT_IT);
        }
        byte[] answer = client.put(ApiPaths.vip(name) + (takeOver ? TAKE_OVER : ""), wanted);
        report(
                client.read(answer, Accepted.class),
                "virtual IP " + name + " is set" + (file == null ? " to " + String.join(", ", given) : " as in " + file)
                        + ". Run 'quorumvip status' to see which node holds it");
        before.filter(former -> file == null).ifPresent(former -> warnOfLost(name, former, wanted));
    }

    /** Empty also without a quorum, which the write then reports. */
    private static Optional<VipSpec> lastKnown(AgentClient client, String name) throws AgentCallException {
        try {
            return client.find(ApiPaths.vip(name), VipStatus.class).map(VipStatus::spec);
        } catch (AgentCallException e) {
            if (e.hasReason(ProblemReason.NO_QUORUM)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * What a command makes of a definition.
     *
     * @param wanted empty if there is nothing to write
     * @param done the message after success
     */
    private record Change(Optional<Object> wanted, String done) {}

    private interface Edit {
        Change apply(VipSpec now) throws AgentCallException;
    }

    /** Applies a change to the current definition, and again to a newer one if another change comes first. */
    private void update(AgentClient client, String name, boolean takeOver, Edit edit) throws AgentCallException {
        VipClient vips = new VipClient(client);
        vips.retrying(() -> {
            VipStatus now = vips.current(name);
            Change change = edit.apply(now.spec());
            Accepted answer = change.wanted().isEmpty()
                    ? Accepted.OK
                    : vips.put(name, now.revision(), change.wanted().get(), takeOver);
            report(answer, change.done());
            return answer;
        });
    }

    private void report(Accepted answer, String done) {
        print(done);
        warnings(answer).forEach(this::print);
    }

    /** What the agent has to say to a definition that it took, a line each. */
    private static List<String> warnings(Accepted answer) {
        List<String> warnings = answer.warnings();
        return warnings == null
                ? List.of()
                : warnings.stream()
                        .map(warning -> "WARNING: " + TextTable.clean(warning))
                        .toList();
    }

    /** Who changes an address by setting it anew seldom means to lose all else. */
    private void warnOfLost(String name, VipSpec before, Object request) {
        List<String> lost = new ArrayList<>(DefinitionFiles.differences(before, request));
        lost.removeAll(Json.fields(request).keySet());
        lost.remove("addresses");
        if (!lost.isEmpty()) {
            print("WARNING: these settings were reset to the default: " + String.join(", ", lost)
                    + ". To keep omitted settings, use 'quorumvip vip patch " + name + "'");
        }
    }

    @Command(
            name = "patch",
            description = "Change some settings of a virtual IP, and keep the other settings. The "
                    + "options --select and --priority add to the existing values.")
    void patch(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Parameters(
                            paramLabel = "ADDRESS/PREFIX",
                            arity = "0..*",
                            description =
                                    "New addresses, which replace all current addresses. Default: keep the current addresses")
                    @Nullable
                    List<String> addresses,
            @Option(
                            names = {"-f", "--file"},
                            paramLabel = "FILE",
                            description = "Read the changed fields from a YAML or JSON file instead of the command"
                                    + " line. The value null resets a field to its default.")
                    @Nullable
                    Path file,
            @Option(names = "--take-over", description = OWNED) boolean takeOver,
            @Mixin OutageGuard guard,
            @Mixin VipSetOptions options,
            @Mixin ConnectionOptions connection)
            throws AgentCallException, IOException {
        Object changes = file == null
                ? options.changes(addresses == null ? List.of() : addresses)
                : DefinitionFiles.readOne(file);
        if (Json.fields(changes).isEmpty() && file == null) {
            throw wrongUsage("nothing to change: give an address, an option or --file");
        }
        AgentClient client = connection.client();
        update(client, name, takeOver, now -> {
            Object wanted = DefinitionFiles.patched(now, changes);
            guard.check(client, name, wanted, CORRECT_IT);
            return new Change(Optional.of(wanted), "virtual IP " + name + changed(now, wanted));
        });
    }

    private static String changed(VipSpec now, Object wanted) {
        List<String> fields = DefinitionFiles.differences(now, wanted);
        return fields.isEmpty() ? " is unchanged" : " is changed: " + String.join(", ", fields);
    }

    @Command(
            name = "edit",
            description = "Edit the definition of a virtual IP. The command opens $VISUAL, $EDITOR or vi.")
    void edit(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Option(names = "--take-over", description = OWNED) boolean takeOver,
            @Mixin OutageGuard guard,
            @Mixin ConnectionOptions connection)
            throws AgentCallException, IOException {
        AgentClient client = connection.client();
        VipSpec opened = new VipClient(client).current(name).spec();
        String before = DefinitionFiles.text(opened);
        Path file = Files.createTempFile("quorumvip-" + name.replaceAll("[^a-z0-9-]", "") + "-", ".yaml");
        Files.writeString(file, before);
        editor.open(file);
        if (SavedText.readLeniently(file).equals(before)) {
            print("nothing was changed");
        } else {
            changeAsIn(client, name, opened, file, takeOver, guard);
        }
        Files.delete(file);
    }

    private void changeAsIn(
            AgentClient client, String name, VipSpec opened, Path file, boolean takeOver, OutageGuard guard) {
        try {
            Object edited = DefinitionFiles.readOne(file);
            update(client, name, takeOver, now -> {
                if (!now.equals(opened)) {
                    throw new CommandFailedException("virtual IP " + name
                            + " was changed while you edited it.\nYour edits were not applied, and are saved in " + file
                            + ". Run 'quorumvip vip edit " + name + "' again");
                }
                guard.check(
                        client,
                        name,
                        edited,
                        "Your edits are saved in " + file + ". Run 'quorumvip vip set " + name + " --file " + file
                                + "' after correcting them");
                return new Change(Optional.of(edited), "virtual IP " + name + " is changed");
            });
        } catch (IOException e) {
            throw editFailed(String.valueOf(e.getMessage()), 400, name, file);
        } catch (AgentCallException e) {
            throw editFailed(FailureText.of(e), e.status().orElse(0), name, file);
        }
    }

    /** Only after HTTP status 4xx is it certain that nothing was changed, and only 400 blames the file. */
    private static CommandFailedException editFailed(String why, int status, String name, Path file) {
        return new CommandFailedException(why
                + (status / 100 == 4 ? "\nNothing was changed." : "\nThe change was not confirmed.")
                + " Your edits were saved to a file. "
                + (status == 400 ? "Correct the file, then run" : "To try again, run")
                + " 'quorumvip vip set " + name + " --file " + file + "'");
    }

    @Command(name = "show", description = "Show the definition and the holder of a virtual IP.")
    void show(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Mixin ConnectionOptions connection,
            @Mixin VipOutputOption output)
            throws AgentCallException {
        AgentClient client = connection.client();
        print(
                switch (output.form()) {
                    case JSON -> ResponseText.json(client, ApiPaths.vip(name));
                    case YAML -> yaml(new VipList(List.of(client.get(ApiPaths.vip(name), VipStatus.class))));
                    case TABLE -> Terminal.coloured(ResponseText.vip(client, name, Instant.now()));
                });
    }

    @Command(
            name = "holds",
            description =
                    "Exit with 0 if this machine holds a virtual IP, and otherwise with 1. The command prints nothing"
                            + " but errors, for use in cron jobs. An unknown name exits with 2.")
    int holds(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient client = connection.client();
        try {
            return client.get("/holder/" + AgentClient.segment(name), HolderProbe.class)
                            .holder()
                    ? ExitCode.OK
                    : ExitCode.SOFTWARE;
        } catch (AgentCallException e) {
            if (e.status().orElse(0) != 503) {
                throw e;
            }
        }
        if (isUnknown(client, name)) {
            throw CommandFailedException.usage(
                    "there is no virtual IP " + name + ". Run 'quorumvip vip list' to see the names");
        }
        return ExitCode.SOFTWARE;
    }

    /** False if the agent cannot say, or this user may use only the probes. */
    private static boolean isUnknown(AgentClient client, String name) {
        try {
            return !client.has(ApiPaths.vip(name));
        } catch (AgentCallException e) {
            return false;
        }
    }

    @Command(
            name = "move",
            description = "Move a virtual IP to a node. The command fails if the node cannot hold the virtual IP now.")
    void move(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Option(
                            names = "--to",
                            paramLabel = "NODE",
                            required = true,
                            description = "The target node's ID or name, as shown by 'quorumvip members list'.")
                    String to,
            @Mixin WaitOption wait,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient client = connection.client();
        client.post(ApiPaths.vip(name) + "/move", new MoveRequest(to));
        if (!wait.isGiven()) {
            print("virtual IP " + name + " is moving to " + to + ". Run 'quorumvip status' to check the progress");
            return;
        }
        wait.await(client, "the move of virtual IP " + name + " to " + to, new Arrival(name, to));
        print("virtual IP " + name + " is on " + to);
    }

    @Command(
            name = "pause",
            description = "Keep a virtual IP on its current node, even if health checks fail. The "
                    + "virtual IP does not fail over until you run 'vip resume'.")
    void pause(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Option(names = "--take-over", description = OWNED) boolean takeOver,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        setPaused(connection.client(), name, true, takeOver);
    }

    @Command(name = "resume", description = "Allow a paused virtual IP to move and fail over again.")
    void resume(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Option(names = "--take-over", description = OWNED) boolean takeOver,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        setPaused(connection.client(), name, false, takeOver);
    }

    private void setPaused(AgentClient client, String name, boolean paused, boolean takeOver)
            throws AgentCallException {

        String done = paused
                ? " is paused: it will not move or fail over until you run 'quorumvip vip resume " + name + "'"
                : " is resumed";
        update(
                client,
                name,
                takeOver,
                now -> Boolean.TRUE.equals(now.paused()) == paused
                        ? new Change(
                                Optional.empty(),
                                "virtual IP " + name + (paused ? " is already paused" : " is not paused"))
                        : new Change(
                                Optional.of(DefinitionFiles.patched(now, Map.of("paused", paused))),
                                "virtual IP " + name + done));
    }

    @Command(name = "delete", description = "Delete a virtual IP, and wait until its holder has released it.")
    void delete(
            @Parameters(paramLabel = "NAME", description = "The name of the virtual IP.") String name,
            @Option(names = "--take-over", description = OWNED) boolean takeOver,
            @Mixin ConnectionOptions connection)
            throws AgentCallException {
        AgentClient client = connection.client();
        client.delete(ApiPaths.vip(name) + (takeOver ? TAKE_OVER : ""));
        // It is gone once its holder has taken it off, or can hold it no more.
        if (!Polling.await(() -> isGone(client, name), client.timeout(), ASK_AGAIN)) {
            throw new CommandFailedException("virtual IP " + name
                    + " is being deleted, but its holder has not released it within "
                    + client.timeout().toMillis() + " ms. Run 'quorumvip vip list' to check the progress");
        }
        print("virtual IP " + name + " is deleted");
    }

    private static boolean isGone(AgentClient client, String name) throws AgentCallException {
        try {
            return !client.has(ApiPaths.vip(name));
        } catch (AgentCallException e) {
            if (e.hasReason(ProblemReason.NO_QUORUM)) {
                return false;
            }
            throw e;
        }
    }

    /** How to show virtual IPs. */
    static final class VipOutputOption {
        /** The forms there are. */
        enum Form {
            TABLE,
            JSON,
            YAML
        }

        @Option(
                names = {"-o", "--output"},
                paramLabel = "table|json|yaml",
                defaultValue = "table",
                description = "The output format. 'json' prints the agent's response unchanged. 'yaml' prints "
                        + "definitions for 'quorumvip apply -f'. Default: ${DEFAULT-VALUE}")
        private Form form = Form.TABLE;

        Form form() {
            return form;
        }
    }
}
