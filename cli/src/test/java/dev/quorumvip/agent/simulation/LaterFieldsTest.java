package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.cli.CommandBench;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** While a cluster can go back to the previous release, it refuses the fields which that release cannot read. */
class LaterFieldsTest extends AdviceFixture {
    @Test
    void areRefusedByNameUntilTheUpgradeIsFinished() {
        cluster.world.justUpgraded = true;
        form();
        Path role = admin.root(n0).resolve("db.yaml");
        Administrator.write(role, """
                address: 10.0.0.150/24
                healthChecks: [{name: up, tcp: {port: 1}}, {name: primary, tcp: {port: 2}, role: true}]
                """);
        Path group = admin.root(n0).resolve("ns.yaml");
        Administrator.write(group, """
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIP
                metadata: {name: ns}
                spec: {addresses: [10.0.0.151/24], antiAffinity: dns}
                """);
        Map<String, String> fieldByCommand = Map.of(
                "vip set db 10.0.0.150/24 --role-check primary=tcp://127.0.0.1:2",
                "healthChecks[0].role",
                "vip set db --file " + role,
                "healthChecks[1].role",
                "apply -f " + role,
                "healthChecks[1].role",
                "vip patch web --anti-affinity dns",
                "antiAffinity",
                "apply --dry-run -f " + group,
                "antiAffinity",
                "apply -f " + group,
                "antiAffinity");
        String before = admin.type(n0, "quorumvip vip list -o yaml");

        fieldByCommand.forEach((command, field) -> {
            CommandBench.Result refused = admin.userOn(n0).attempt("quorumvip " + command);
            assertThat(refused.succeeded()).as(command).isFalse();
            assertThat(refused.text()).contains("'" + field + "' needs feature level 6", "'quorumvip finish-upgrade'");
        });
        assertThat(admin.type(n0, "quorumvip vip list -o yaml")).isEqualTo(before);

        run("finish-upgrade");
        run("apply -f " + role);
        run("apply -f " + group);
        assertThat(admin.type(n0, "quorumvip vip list -o yaml")).contains("role: true", "antiAffinity: dns");
    }
}
