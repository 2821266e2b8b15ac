package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.documentation.MarkdownPage;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The ways to start a cluster on machines that have the package. Commands come from the manual, the package's template and
 * {@code manifest}, with the test's subnet. A transient unit takes the place of a terminal, a container engine or a kubelet.
 */
enum WayToStart {
    INIT_AND_JOIN {
        @Override
        void start(List<Machine> machines) throws IOException {
            initAndJoin(machines);
        }
    },

    FILES {
        @Override
        void start(List<Machine> machines) throws IOException {
            String commands =
                    block("docs/getting-started/FILES.md", "initial-peers").replace("SECRET", SECRET);
            machines.forEach(machine -> machine.run("set -e; cd /dist\n" + commands));
        }
    },

    PACKAGED_TEMPLATE {
        @Override
        void start(List<Machine> machines) {
            machines.forEach(machine -> machine.run(secretFor("quorumvip")
                    + " && sed -i 's/^#initial-peers/initial-peers/; s/192.0.2./" + TestNetwork.SUBNET
                    + "/g' /etc/quorumvip/quorumvip.yaml && systemctl enable --now quorumvip"));
        }
    },

    DQLITE_VIP_QUICK_START {
        @Override
        void start(List<Machine> machines) throws IOException {
            Machine first = machines.getFirst();
            startWithFlags(first, "");
            machines.stream().skip(1).forEach(other -> startWithFlags(other, "--join " + address(first) + ":8800"));
            awaitPrinted(first, line("docs/reference/REST.md", "-X PUT -d '{\"vip\":\"1"), "OK");
        }
    },

    INITIAL_PEERS_WITHOUT_A_SECRET {
        @Override
        void start(List<Machine> machines) {
            machines.forEach(machine -> startWithFlags(machine, "--initial-peers " + addresses(machines)));
        }
    },

    AWAIT_FOUNDING {
        @Override
        void start(List<Machine> machines) throws IOException {
            String instruction = line("docs/reference/REST.md", "\"initialPeers\"");
            machines.forEach(machine -> startWithFlags(machine, "--await-founding"));
            machines.forEach(machine -> awaitPrinted(machine, instruction + " -w %{http_code}", "}20"));
        }
    },

    WITNESS_CONTAINER {
        @Override
        void start(List<Machine> machines) throws IOException {
            String token = initAndJoin(machines.subList(0, 2));
            String commands = block("docs/getting-started/INSTALL.md", "docker run")
                    .replace("\\\n", "")
                    .replace("TOKEN", token)
                    .replaceFirst(
                            "docker run .*--network host --cap-add NET_ADMIN --cap-add NET_RAW +-v (\\S+) IMAGE",
                            container("-p BindPaths=$1 -E QUORUMVIP_DATA_DIR=/var/lib/quorumvip"));
            machines.getLast().run("set -e\n" + commands);
        }
    },

    MANIFEST_SYSTEMD {
        @Override
        void start(List<Machine> machines) {
            for (Machine machine : machines) {
                writeManifest(machine, "systemd" + founding(machines), "quorumvip");
                machine.run("systemctl daemon-reload && systemctl enable --now quorumvip");
            }
        }
    },

    MANIFEST_STATIC_POD {
        @Override
        void start(List<Machine> machines) throws IOException {
            Machine first = machines.getFirst();
            for (Machine machine : machines) {
                String way = machine.equals(first) ? founding(List.of(first)) : " --join " + address(first);
                writeManifest(machine, "static-pod" + way, "65532");
                runPod(
                        machine,
                        documents(machine.run("cat /etc/kubernetes/manifests/quorum-vip.yaml"))
                                .getFirst());
            }
        }

        @Override
        String administrator() {
            return AS_CONTAINER_USER;
        }
    },

    MANIFEST_DAEMONSET {
        @Override
        void start(List<Machine> machines) throws IOException {
            List<JsonNode> objects = documents(machines.getFirst()
                    .run("quorumvip manifest daemonset --interface eth0" + founding(machines) + " 2> /dev/null"));
            for (Machine machine : machines) {
                machine.run("rm /etc/quorumvip/* && cat > /etc/quorumvip/quorumvip.yaml <<'END'\n"
                        + objects.getFirst().at("/data/quorumvip.yaml").asText() + "END\necho " + SECRET
                        + " | install -D -m 0440 -g 65532 /dev/stdin /etc/quorumvip/cluster/secret");
                runPod(machine, objects.getLast().at("/spec/template"));
            }
        }

        @Override
        String administrator() {
            return AS_CONTAINER_USER;
        }
    };

    /** The name of the transient unit. */
    static final String UNIT = "agent-under-test";

    private static final String SECRET = "the-secret-of-this-test-cluster";

    /** As with {@code kubectl exec}. */
    private static final String AS_CONTAINER_USER = "setpriv --reuid 65532 --regid 65532 --clear-groups ";

    private static final Pattern TOKEN = Pattern.compile("--token (\\S+)");

    abstract void start(List<Machine> machines) throws IOException;

    /** What precedes an administrator's command in root's shell. */
    String administrator() {
        return "";
    }

    /** dqlite-vip's four flags, with a data directory that mkdir has made. */
    static void startWithFlags(Machine machine, String more) {
        machine.run("mkdir -m 755 /srv/quorumvip && systemd-run --collect --unit " + UNIT
                + " quorumvip start --data-dir /srv/quorumvip --bind-cluster " + address(machine)
                + ":8800 --bind-http 0.0.0.0:9900 --iface eth0 " + more);
    }

    static void awaitPrinted(Machine machine, String command, String expected) {
        if (!Cluster.await(
                Cluster.PATIENCE, () -> machine.attempt(command).output().contains(expected))) {
            assertThat(machine.attempt(command).output())
                    .as("%s: %s%n%s", machine.node(), command, journal(machine))
                    .contains(expected);
        }
    }

    static String journal(Machine machine) {
        return machine.run("journalctl --no-pager -o cat -n 20 -u quorumvip -u " + UNIT);
    }

    /** Returns the token. */
    private static String initAndJoin(List<Machine> machines) throws IOException {
        Matcher printed = TOKEN.matcher(machines.getFirst().run(line("README.md", "quorumvip init ")));
        assertThat(printed.find()).as("init prints a token").isTrue();
        String join = line("README.md", "quorumvip join ").replace("…", printed.group(1));
        machines.stream().skip(1).forEach(machine -> machine.run(join));
        return printed.group(1);
    }

    private static void writeManifest(Machine machine, String arguments, String agentUser) {
        machine.run("rm /etc/quorumvip/* && quorumvip manifest " + arguments + " --interface eth0 --node-ip "
                + address(machine) + " --output-dir / && " + secretFor(agentUser));
    }

    private static String founding(List<Machine> founders) {
        return " --vip " + TestNetwork.SUBNET + "5/24 --peers " + addresses(founders);
    }

    private static String addresses(List<Machine> machines) {
        return machines.stream().map(WayToStart::address).collect(Collectors.joining(","));
    }

    /** A kubelet creates a missing host directory with mode 755. */
    private static void runPod(Machine machine, JsonNode pod) {
        JsonNode agent = pod.at("/spec/containers/0");
        String environment = agent.path("env")
                .valueStream()
                .filter(variable -> variable.has("value"))
                .map(variable -> "-E " + variable.path("name").asText() + "="
                        + variable.path("value").asText().replace("$(HOST_IP)", address(machine)))
                .collect(Collectors.joining(" "));
        machine.run("mkdir -m 755 /var/lib/quorumvip && " + words(pod.at("/spec/initContainers/0/command")) + " && "
                + container(environment) + " " + words(agent.path("args")));
    }

    /** Runs the binary as the image's user, with the agent's two capabilities. */
    private static String container(String options) {
        return "systemd-run --collect --unit " + UNIT + " " + options + " " + AS_CONTAINER_USER
                + "--inh-caps +net_admin,+net_raw --ambient-caps +net_admin,+net_raw quorumvip";
    }

    private static String secretFor(String owner) {
        return "echo " + SECRET + " | install -m 0600 -o " + owner + " /dev/stdin /etc/quorumvip/cluster.secret";
    }

    private static String words(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "));
    }

    private static List<JsonNode> documents(String yaml) throws IOException {
        return new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(yaml)
                .readAll();
    }

    private static String address(Machine machine) {
        return machine.node().address();
    }

    /** The page's first code block with this text. */
    private static String block(String page, String text) throws IOException {
        return MarkdownPage.read(Launcher.path().resolveSibling("../" + page))
                .block(text)
                .replace("192.0.2.", TestNetwork.SUBNET);
    }

    private static String line(String page, String text) throws IOException {
        return block(page, text)
                .lines()
                .filter(line -> line.contains(text))
                .findFirst()
                .orElseThrow();
    }
}
