package dev.quorumvip.e2e.bgp;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A routing daemon from the distribution's package. It gets a {@code /run} of its own, and ends with its namespace. */
public enum Daemon {
    BIRD("exec \"$ASSETS/usr/sbin/bird\" -f -c \"$CONFIG\" -s /run/bird.ctl"),

    /** FRR insists on the group frrvty, which only an installed package adds. */
    FRR("""
            printf 'root:x:0:\\nfrrvty:x:1:root\\n' > /run/group
            mount --bind /run/group /etc/group
            mount -t tmpfs tmpfs /var/tmp
            mkdir /run/frr
            export LD_LIBRARY_PATH=$(echo "$ASSETS"/usr/lib/*-linux-*/frr)
            options='--user root --group root --vty_port 0 --log stdout'
            "$ASSETS/usr/lib/frr/zebra" $options --config_file /dev/null &
            until [ -S /run/frr/zserv.api ]; do kill -0 $!; sleep 0.05; done
            "$ASSETS/usr/lib/frr/bfdd" $options --config_file /dev/null &
            exec "$ASSETS/usr/lib/frr/bgpd" $options --config_file "$CONFIG"
            """);

    private static @Nullable Path assets;

    private final String script;

    Daemon(String script) {
        this.script = script;
    }

    /** As {@code quorumvip manifest} names it. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    Process start(NetworkNamespace machine, Path config, Path log) throws IOException {
        return machine.start(
                List.of(
                        "env",
                        "ASSETS=" + assets(),
                        "CONFIG=" + config,
                        "unshare",
                        "--mount",
                        "sh",
                        "-ec",
                        "mount -t tmpfs tmpfs /run\n" + script),
                log);
    }

    /** Sends a command to a BIRD that {@link #start} has started. */
    static String birdc(Process bird, String command) {
        String socket = "/proc/" + bird.pid() + "/root/run/bird.ctl";
        return Programs.attempt(List.of(assets() + "/usr/sbin/birdc", "-s", socket, command), Duration.ofSeconds(30))
                .output();
    }

    private static synchronized Path assets() {
        if (assets == null) {
            Programs.Outcome fetched = Programs.attempt(
                    List.of(Launcher.path().resolveSibling("lib/bgp-assets").toString()), Duration.ofMinutes(10));
            if (!fetched.succeeded()) {
                throw new IllegalStateException("there is no BIRD and no FRR: " + fetched.output());
            }
            assets = Path.of(fetched.output().lines().toList().getLast());
        }
        return assets;
    }
}
