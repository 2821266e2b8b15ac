package dev.quorumvip.agent.cli;

import dev.quorumvip.api.RebalancePolicy;
import dev.quorumvip.api.RebalanceRequest;
import dev.quorumvip.client.AgentCallException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorumvip rebalance}. */
@Command(
        name = "rebalance",
        description = "Spread virtual IPs evenly over the nodes that can have them: once, or from now on.")
final class RebalanceCommand extends PrintingCommand {
    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--policy",
            paramLabel = "once|always|never",
            description = "once: now; always: from now on, whenever they are uneven; never: stop rebalancing; default: "
                    + "once")
    private String policy = "once";

    @Option(
            names = "--together",
            paramLabel = "N",
            description = "how many may move at the same time, 1 to 100; default: 1")
    private @Nullable Integer together;

    @Override
    void run() throws AgentCallException {
        connection.client().post("/v1/rebalance", new RebalanceRequest(asked(), together));
        print(done(asked()));
    }

    private RebalancePolicy asked() {

        for (RebalancePolicy known : RebalancePolicy.values()) {
            if (known.name().toLowerCase(Locale.ROOT).equals(policy)) {
                return known;
            }
        }
        throw wrongUsage("--policy: '" + TextTable.clean(policy) + "' is unknown; there is once, always, never");
    }

    private static String done(RebalancePolicy policy) {
        return switch (policy) {
            case ONCE -> "virtual IPs are being spread; 'quorumvip status' shows where they are";
            case ALWAYS -> "virtual IPs are spread from now on; 'quorumvip rebalance --policy never' stops rebalancing";
            case NEVER -> "virtual IPs stay where they are";
        };
    }
}
