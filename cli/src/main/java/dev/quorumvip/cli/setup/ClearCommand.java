package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.linux.nftables.AgentTables;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.linux.nftables.NftPortFilter;
import dev.quorumvip.agent.linux.nftables.NftSourceNat;
import dev.quorumvip.agent.linux.nftables.OtherAgents;
import dev.quorumvip.agent.linux.nftables.OwnerSocket;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.serving.holder.StaleAddresses;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.service.Systemd;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** {@code quorumvip clear}. */
@Command(
        name = "clear",
        description = "Remove addresses, routes and nftables tables left by a stopped or killed agent. The command "
                + "also removes the kernel fence. Without the fence, nothing blocks the traffic of a virtual IP "
                + "that this machine no longer holds. Run the command only if no agent will start on this machine "
                + "again.")
public final class ClearCommand extends PrintingCommand {
    private static final int USUAL_PORT = 8800;

    private final Supplier<ConfigInspection> configuration;
    private final LocalMachine machine;
    private final Consumer<ConfigInspection> cleanup;

    public ClearCommand() {
        this(
                () -> AgentConfigLoader.ofThisProcess().inspect(new ConfigFlags(Map.of(), Optional.empty())),
                LocalMachine.REAL,
                ClearCommand::clear);
    }

    public ClearCommand(
            Supplier<ConfigInspection> configuration, LocalMachine machine, Consumer<ConfigInspection> cleanup) {
        this.machine = machine;
        this.configuration = configuration;
        this.cleanup = cleanup;
    }

    @Override
    protected void run() throws IOException {
        ConfigInspection config = configuration.get();
        config.dataDir()
                .map(DataDirectory::holder)
                .ifPresent(holder -> holder.ifPresent(process -> {
                    throw new CommandFailedException(
                            "an agent is running on this machine as process " + process + ". Stop the agent first");
                }));
        requireFreePort(config.bindCluster()
                .map(ClusterAddress::toSocketAddress)
                .orElseGet(() -> new InetSocketAddress(USUAL_PORT)));
        cleanup.accept(config);
    }

    /** An agent that was started with options, or in a container, has a data directory that this command does not know. */
    private void requireFreePort(InetSocketAddress port) throws IOException {
        if (!port.getAddress().isAnyLocalAddress() && !machine.has(port.getAddress())) {
            return;
        }
        try {
            machine.bindUdp(port);
        } catch (BindException e) {
            throw new CommandFailedException("an agent seems to be running on this machine, because UDP port "
                    + port.getPort() + " is in use. Stop the agent first");
        }
    }

    private static void clear(ConfigInspection config) {
        try (RtnlAddressTable addresses = RtnlAddressTable.open();
                RtnlLinkTable links = RtnlLinkTable.open();
                RtnlRouteTable routes = RtnlRouteTable.open()) {
            String table = config.bindCluster().map(OtherAgents::table).orElse(OtherAgents.table(USUAL_PORT));
            StaleAddresses.clear(addresses, links, List.of(), OtherAgents.addresses(addresses, table, List.of()));
            routes.removeOurs();
            NftFence.removeLeftover(table, OwnerSocket.NONE);
            NftPortFilter.open(table, OwnerSocket.NONE).close();
            NftSourceNat.open(table).close();
            removeOtherTables(table);
        } catch (IOException e) {
            throw new CommandFailedException(incomplete(e));
        }
    }

    static String incomplete(IOException failure) {
        boolean denied = failure instanceof NetlinkException refusal
                && (refusal.errno() == Errno.EPERM || refusal.errno() == Errno.EACCES);
        return "the cleanup is incomplete: " + failure.getMessage()
                + (denied ? ". Run the command as root, with CAP_NET_ADMIN" : "");
    }

    /** Removes the owned copies of the agent's tables, and all tables of stopped electors. */
    private static void removeOtherTables(String agent) throws IOException {
        try (AgentTables tables = AgentTables.open()) {
            removeOwnedCopies(tables, agent, "quorumvip");
            for (String table : tables.names()) {
                if (table.startsWith(AgentTables.ELECTOR_PREFIX) && tables.isAbandoned(table)) {
                    NftFence.removeLeftover(table, OwnerSocket.NONE);
                    removeOwnedCopies(tables, table, "quorumvip-elect");
                }
            }
        } catch (NetlinkException e) {
            // A kernel without nf_tables has no tables.
            if (e.errno() != Errno.EINVAL && e.errno() != Errno.EOPNOTSUPP) {
                throw e;
            }
        }
    }

    /** The kernel deletes them when systemd closes the socket that it holds for the service. */
    private static void removeOwnedCopies(AgentTables tables, String table, String service) throws IOException {
        if (tables.hasOwnedCopy(table)) {
            Systemd socket = new Systemd("quorumvip-fence@" + service + ".socket");
            if (socket.isRunning()) {
                socket.stop();
            }
            if (tables.hasOwnedCopy(table)) {
                throw new IOException("another process owns a copy of the nftables table " + table
                        + ". Stop that agent, or its unit quorumvip-fence@NAME.socket");
            }
        }
    }
}
