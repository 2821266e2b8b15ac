package dev.quorumvip.cli.vip;

import dev.quorumvip.api.RebalancePolicy;
import dev.quorumvip.api.RebalanceRequest;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.text.TextTable;
import dev.quorumvip.client.AgentCallException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorumvip rebalance}. */
@Command(name = "rebalance", description = "Spread the virtual IPs evenly over the nodes that can hold them.")
public final class RebalanceCommand extends PrintingCommand {
    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--policy",
            paramLabel = "once|always|never",
            description = "When to rebalance. 'once' rebalances now. 'always' rebalances whenever the virtual "
                    + "IPs are spread unevenly. 'never' stops rebalancing. Default: once")
    private String policy = "once";

    @Option(
            names = "--together",
            paramLabel = "N",
            description = "How many virtual IPs may move at the same time, from 1 to 100. Default: 1")
    private @Nullable Integer together;

    @Override
    protected void run() throws AgentCallException {
        connection.client().post("/v1/rebalance", new RebalanceRequest(asked(), together));
        print(done(asked()));
    }

    private RebalancePolicy asked() {

        for (RebalancePolicy known : RebalancePolicy.values()) {
            if (known.name().toLowerCase(Locale.ROOT).equals(policy)) {
                return known;
            }
        }
        throw wrongUsage("--policy: '" + TextTable.clean(policy) + "' is unknown. Use once, always or never");
    }

    private static String done(RebalancePolicy policy) {
        return switch (policy) {
            case ONCE -> "virtual IPs are being spread. Run 'quorumvip status' to check the progress";
            case ALWAYS -> "automatic rebalancing is on. To turn it off, run 'quorumvip rebalance --policy never'";
            case NEVER -> "rebalancing is off";
        };
    }
}
