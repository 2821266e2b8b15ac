package dev.quorumvip.cli.report;

import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.EnvironmentFile;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.api.Json;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.doctor.Check;
import dev.quorumvip.cli.doctor.LocalAgent;
import dev.quorumvip.cli.text.Secrets;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.tls.TlsFilesException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The sections of a report. One that cannot be collected says why, and does not stop the others. */
final class BugReport {
    private static final String UNIT_PROPERTIES =
            "LoadState,ActiveState,SubState,Result,NRestarts,ExecMainStatus,ActiveEnterTimestamp,MemoryCurrent,DropInPaths";

    /**
     * The name of an owned table ends in a space, so nft cannot list it by name. The first command fails if nft does, which the
     * pipe would hide.
     */
    private static final String OWN_TABLES =
            "nft list tables > /dev/null && nft list ruleset 2> /dev/null | sed -n '/^table [a-z0-9]* quorumvip/,/^}/p'";

    /** Runs a program of this machine. */
    @FunctionalInterface
    interface Tools {
        Program.Output run(List<String> command) throws IOException;
    }

    /** Collects a section. Its text is asked for last, when all secrets are known. */
    @FunctionalInterface
    private interface Source {
        Supplier<String> collect() throws IOException, AgentCallException, TlsFilesException;
    }

    private final Secrets secrets = new Secrets();
    private final List<Supplier<String>> sections = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();
    private final Tools tools;

    BugReport(Tools tools) {
        this.tools = tools;
    }

    void addAgent(ConfigInspection config) {
        add("status", () -> json(get(config, ApiPaths.STATUS)));
        if (!missing.contains("status")) {
            add("health checks", () -> json(get(config, "/v1/health")));
            add("events", () -> json(get(config, "/v1/events?follow=false")));
            add("metrics", () -> {
                String metrics = new String(get(config, "/metrics"), StandardCharsets.UTF_8);
                return () -> metrics.replaceAll("(?m)^#.*\n", "");
            });
        } else {
            config.dataDir().ifPresent(data -> add("stored definitions", () -> json(stored(data))));
        }
    }

    private static byte[] get(ConfigInspection config, String path)
            throws IOException, AgentCallException, TlsFilesException {
        try (AgentClient agent = LocalAgent.client(
                config.bindHttp().orElseThrow(() -> new IOException("bind-http is not valid")), config.tls())) {
            return agent.get(path);
        }
    }

    private static byte[] stored(Path data) {
        Map<String, Object> vips = new TreeMap<>();
        NewestDefinitions.in(data).ifPresent(saved -> saved.vips().forEach(vip -> vips.put(vip.name(), vip.parsed())));
        return Json.bytes(Map.of("vips", vips));
    }

    private Supplier<String> json(byte[] body) throws IOException {
        Object value = Json.read(body, Object.class);
        // This pass learns the credentials, which sentences before them may repeat.
        var unused = secrets.inJson(value);
        return () -> YamlFile.text(Collections.singletonMap("result", secrets.inJson(value)));
    }

    void addConfiguration(ConfigFlags flags, Map<String, String> environment) {
        ConfigExcerpt excerpt = new ConfigExcerpt(secrets);
        flags.values().forEach((key, value) -> excerpt.setting(Optional.of(key), value));
        flags.configFile().ifPresent(file -> add(file, () -> fixed(excerpt.ofFile(Path.of(file)))));
        Map<String, String> variables = new TreeMap<>(environment);
        variables
                .keySet()
                .removeIf(name -> !name.startsWith("QUORUMVIP_") || name.equals(ConfigFlags.CONFIG_ENVIRONMENT));
        add(
                "names of variables",
                () -> fixed(excerpt.ofVariables(EnvironmentFile.under(variables, flags.environmentFile(), _ -> {}))));
    }

    void addChecks(Supplier<List<Check>> checks) {
        add(
                "doctor",
                () -> freeText(checks.get().stream()
                        .map(check -> check.run().toString())
                        .collect(Collectors.joining("\n"))));
    }

    void addMachine(Optional<Path> dataDir) {
        addTool("uname", "-a");
        addTool("cat", "/etc/os-release", "/proc/loadavg");
        addTool("ip", "-details", "address", "show");
        for (String family : List.of("-4", "-6")) {
            addTool("ip", family, "rule", "show");
            // A router may have a million routes.
            String routes = "ip " + family + " route show table all";
            add(routes, () -> fixed(output("sh", "-c", routes + " | head -n 2000")));
        }
        add("nftables tables of quorum-vip", () -> fixed(output("sh", "-c", OWN_TABLES)));
        dataDir.map(data -> data.toAbsolutePath().toString()).ifPresent(data -> {
            addTool("df", "-hT", data);
            addTool("ls", "-lR", data);
        });
        add("service", () -> fixed(output("systemctl", "show", "quorumvip", "--property=" + UNIT_PROPERTIES)));
        add(
                "journal",
                () -> freeText(output(
                        "journalctl",
                        "--unit=quorumvip",
                        "--unit=quorumvip-*",
                        "--lines=3000",
                        "--output=short-iso-precise",
                        "--no-pager")));
    }

    /** For a tool whose output cannot contain a credential. */
    private void addTool(String... command) {
        add(String.join(" ", command), () -> fixed(output(command)));
    }

    private String output(String... command) throws IOException {
        Program.Output output = tools.run(List.of(command));
        if (!output.succeeded()) {
            throw new IOException(output.text());
        }
        return output.text();
    }

    private static Supplier<String> fixed(String text) {
        return () -> text;
    }

    private Supplier<String> freeText(String text) {
        return () -> secrets.inText(text);
    }

    private void add(String title, Source source) {
        Supplier<String> body = collect(title, source);
        sections.add(() -> "\n==== " + title + " ====\n" + body.get().strip() + "\n");
    }

    private Supplier<String> collect(String title, Source source) {
        try {
            return source.collect();
        } catch (IOException | AgentCallException | TlsFilesException | RuntimeException e) {
            // A bug is the reason for the report, so an unexpected exception does not end it either.
            missing.add(title);
            return freeText("not available: " + (e instanceof RuntimeException ? e : e.getMessage()));
        }
    }

    /** The titles of the sections that could not be collected. */
    List<String> missing() {
        return List.copyOf(missing);
    }

    String text(Instant now) {
        return "quorumvip " + AgentVersion.withCommit() + ", bug report of " + now + "\n"
                + sections.stream().map(Supplier::get).collect(Collectors.joining());
    }
}
