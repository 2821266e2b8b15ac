package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.app.config.ConfigDraft;
import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.cli.manifest.ManifestFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of converting the configurations of some machines.
 *
 * @param files the definitions, then the settings of each machine that needs some
 * @param warnings what will not work until the user acts
 * @param problems why {@code apply} or an agent would refuse the files, found by reading them as those do
 */
record Import(List<ManifestFile> files, List<String> warnings, List<String> problems) {
    private static final String DEFINITIONS = "vips.yaml";

    /** With fewer, the loss of one leaves no majority. */
    private static final int FEWEST_VOTERS = 3;

    private static final String THIRD_MACHINE = "a cluster needs three machines, because with only two, neither can "
            + "take over safely when the other fails. Install quorumvip on a third machine, which can be small and only "
            + "vote. After 'quorumvip init', run the printed 'quorumvip join' command there with --witness";

    /**
     * @param configurations by the machine's name
     * @throws IOException if one cannot be read
     */
    static Import of(Map<String, Path> configurations) throws IOException {
        Notes notes = new Notes();
        Map<String, Directive> roots = new LinkedHashMap<>();
        Map<String, List<MachineVip>> machines = new LinkedHashMap<>();
        for (Map.Entry<String, Path> file : configurations.entrySet()) {
            Directive root = ConfigReader.read(file.getKey(), configurations.keySet(), file.getValue(), notes);
            roots.put(file.getKey(), root);
            machines.put(file.getKey(), MachineReader.read(root, notes));
        }
        Translation translation = new Translation(machines, notes);
        String definitions = YamlFile.text(translation.definitions());
        List<String> problems = new ArrayList<>(ConfigDraft.problemsOf(DEFINITIONS, definitions));
        if (machines.values().stream().allMatch(List::isEmpty)) {
            problems.add("there is no vrrp_instance with an address, so no virtual IP is defined");
        }
        List<ManifestFile> files = new ArrayList<>();
        for (String machine : machines.keySet()) {
            Map<String, Object> settings = translation.settings(machine);
            if (!settings.isEmpty()) {
                String name = machine + (machine.equals("vips") ? "-agent.yaml" : ".yaml");
                String text = YamlFile.text(settings);
                problems.addAll(ConfigDraft.problemsOf(name, text));
                files.add(new ManifestFile(
                        name,
                        "add these settings to /etc/quorumvip/quorumvip.yaml on node '" + machine
                                + "', and restart the service. Programs run as the user quorumvip",
                        text));
            }
        }
        roots.forEach((machine, root) -> root.block().forEach(line -> notes.leftOut(line, machine)));
        problems.replaceAll(Notes::printable);

        StringBuilder comments = new StringBuilder();
        problems.forEach(problem -> comments.append(Notes.comment("WRONG: " + problem)));
        files.addFirst(new ManifestFile(
                DEFINITIONS,
                "for 'quorumvip apply -f vips.yaml'",
                comments + advice(machines.size()) + notes.text(machines.size()) + definitions));
        List<String> warnings = new ArrayList<>(notes.warnings());
        if (machines.size() < FEWEST_VOTERS) {
            warnings.add(THIRD_MACHINE);
        }
        return new Import(files, warnings, problems);
    }

    private static String advice(int machines) {
        String voters = Notes.comment(THIRD_MACHINE);
        String others = Notes.comment("Only one machine's file was given. All other members can therefore also hold "
                + "the imported virtual IPs, with priority 100 and the same checks. To restrict each virtual IP to "
                + "its original machines, import all"
                + " files together: 'quorumvip import a=a.conf b=b.conf'.");
        return (machines < FEWEST_VOTERS ? voters : "") + (machines == 1 ? others : "");
    }
}
