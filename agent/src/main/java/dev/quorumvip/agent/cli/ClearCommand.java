package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.linux.nftables.NftPortFilter;
import dev.quorumvip.agent.linux.nftables.NftSourceNat;
import dev.quorumvip.agent.serving.holder.StaleAddresses;
import dev.quorumvip.agent.storage.DataDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code quorumvip clear}. */
@Command(
        name = "clear",
        description = "Remove what a killed agent has left on this machine: addresses, routes and nftables "
                + "tables. Only needed if no agent is to start here again, since its start does the same.")
final class ClearCommand extends PrintingCommand {
    private static final int USUAL_PORT = 8800;

    private final AgentConfigLoader loader = AgentConfigLoader.ofThisProcess();

    @Override
    void run() {
        ConfigInspection config = loader.inspect(new ConfigFlags(Map.of(), Optional.empty()));
        config.dataDir()
                .map(DataDirectory::holder)
                .ifPresent(holder -> holder.ifPresent(process -> {
                    throw new CommandFailedException(
                            "an agent runs here, process " + process + ": stop it, and it takes everything off");
                }));
        try (RtnlAddressTable addresses = RtnlAddressTable.open();
                RtnlLinkTable links = RtnlLinkTable.open();
                RtnlRouteTable routes = RtnlRouteTable.open()) {
            routes.removeOurs();
            StaleAddresses.clear(addresses, links, List.of());
            // An agent's table has the name of its cluster port.
            String table =
                    "quorumvip_" + config.bindCluster().map(own -> own.port()).orElse(USUAL_PORT);
            NftFence.removeLeftover(table);
            NftPortFilter.open(table).close();
            NftSourceNat.open(table).close();
        } catch (IOException e) {
            throw new CommandFailedException(
                    "not everything could be taken off: " + e.getMessage() + "; is this run as root?");
        }
    }
}
