package dev.quorumvip.cli.status;

import dev.quorumvip.agent.status.FailingChecks;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.VipHealthStatus;
import dev.quorumvip.cli.command.OutputOption;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.text.RelativeTime;
import dev.quorumvip.cli.text.TextTable;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorumvip health}. */
@Command(name = "health", description = "Show the results of the agent's health checks.")
public final class HealthCommand extends PrintingCommand {
    private static final String PATH = "/v1/health";

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    @Override
    protected void run() throws AgentCallException {
        AgentClient client = connection.client();
        print(
                output.json()
                        ? ResponseText.json(client, PATH)
                        : table(client.get(PATH, HealthReport.class), Instant.now()));
    }

    private static String table(HealthReport report, Instant now) {
        if (report.vips().isEmpty()) {
            return "This node runs no health checks.";
        }
        TextTable table =
                new TextTable().row("VIP", "HEALTH", "CHECK", "KIND", "STATE", "PASSED", "FAILED", "LAST", "SINCE");
        for (VipHealthStatus vip : report.vips()) {
            for (CheckStatus check : vip.checks()) {
                table.row(
                        vip.vip(),
                        vip.health(),
                        check.name(),
                        check.kind() + (Boolean.TRUE.equals(check.role()) ? ",role" : ""),
                        check.state(),
                        String.valueOf(check.passed()),
                        String.valueOf(check.failed()),
                        FailingChecks.result(check),
                        RelativeTime.text(check.since(), now));
            }
        }
        return table.toString();
    }
}
