package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.Netlink;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkMessage;
import dev.quorumvip.agent.linux.netlink.NetlinkSocket;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends commands as packets, or else as transactions. The loopback interface is the only way from a process into a hook of the {@code arp} family. Reads
 * the result with requests that the kernel answers under RCU ({@code NFNL_CB_RCU} in
 * {@code net/netfilter/nf_tables_api.c}). Not thread-safe.
 */
final class LoopbackPath implements PacketPath {
    private static final Logger LOG = LoggerFactory.getLogger(LoopbackPath.class);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofNanos(250_000);
    private static final String WHAT = "read the nftables table";

    private final NetlinkSocket netlink;
    private final CommandSockets sockets;
    private final Map<PacketFamily, Route> routes = new EnumMap<>(PacketFamily.class);
    private final NftChannel transactions;
    private final int longestLeaseMillis;
    private int sequence;

    private LoopbackPath(NetlinkSocket netlink, CommandSockets sockets, NftChannel transactions, CommandChain chain) {
        this.netlink = netlink;
        this.sockets = sockets;
        this.transactions = transactions;
        this.longestLeaseMillis = chain.steps().last();
    }

    /** Opens the path to the channel's tables, in the network namespace of the calling thread. It does not close the channel. */
    static LoopbackPath open(NftChannel transactions, CommandChain chain) throws NetlinkException {
        NetlinkSocket netlink = NetlinkSocket.forRequests(NetlinkSocket.Family.NETFILTER, ANSWER_TIMEOUT);
        try {
            return new LoopbackPath(netlink, new CommandSockets(), transactions, chain);
        } catch (NetlinkException e) {
            netlink.close();
            throw e;
        }
    }

    @Override
    public void send(GateCommand command) {
        sendAll(List.of(command));
    }

    @Override
    public void sendAll(List<GateCommand> commands) {
        Route route = routes.getOrDefault(commands.getFirst().family(), Route.LOOPBACK);
        if (route != Route.TRANSACTION) {
            commands.forEach(command -> sockets.send(command, route));
            return;
        }
        try {
            var unused = transactions.commitUnlessMissing(CommandTransaction.of(commands, longestLeaseMillis));
        } catch (NetlinkException e) {
            // The caller reads the result back, as for a lost packet.
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("the kernel refused a command of the fence");
        }
    }

    @Override
    public void use(PacketFamily family, Route route) {
        routes.put(family, route);
    }

    @Override
    public FenceFault diagnose(PacketFamily family) {
        return sockets.diagnose(family);
    }

    @Override
    public Map<Key, Integer> find(PacketFamily family, String set, List<Key> keys) throws NetlinkException {
        Map<Key, Integer> found = new HashMap<>();
        for (String table : transactions.tables()) {
            if (found.size() < keys.size()) {
                find(table, family, set, keys).forEach(found::putIfAbsent);
            }
        }
        return found;
    }

    @Override
    public Map<Key, Integer> findInBoth(PacketFamily family, String set, List<Key> keys) throws NetlinkException {
        List<String> tables = transactions.tables();
        Map<Key, Integer> found = find(tables.getFirst(), family, set, keys);
        if (tables.size() > 1 && !found.isEmpty()) {
            Map<Key, Integer> inCopy = find(tables.getLast(), family, set, keys);
            found.keySet().retainAll(inCopy.keySet());
            found.replaceAll((key, millis) -> Math.min(millis, inCopy.getOrDefault(key, millis)));
        }
        return found;
    }

    private Map<Key, Integer> find(String table, PacketFamily family, String set, List<Key> keys)
            throws NetlinkException {
        // A request for several elements would stop at the first missing one.
        List<NetlinkWriter> requests = keys.stream()
                .map(key -> NftChannel.elements(
                        request(Nft.NFT_MSG_GETSETELEM, family, table).attributeText(Nft.NFTA_SET_ELEM_LIST_SET, set),
                        List.of(key),
                        0,
                        0))
                .toList();
        Map<Key, Integer> found = new HashMap<>();
        ask(requests, (number, answer) -> {
            for (Attributes element : answer.list(Nft.NFTA_SET_ELEM_LIST_ELEMENTS)) {
                found.put(keys.get(number), element.number(Nft.NFTA_SET_ELEM_EXPIRATION));
            }
        });
        return found;
    }

    @Override
    public int handle(PacketFamily family) throws NetlinkException {
        int[] handle = {0};
        ask(
                List.of(request(
                        Nft.NFT_MSG_GETTABLE, family, transactions.tables().getFirst())),
                (number, answer) -> handle[0] = answer.number(Nft.NFTA_TABLE_HANDLE));
        return handle[0];
    }

    @Override
    public void pause() {
        LockSupport.parkNanos(PAUSE.toNanos());
    }

    @Override
    public void close() {
        sockets.close();
        netlink.close();
    }

    private static NetlinkWriter request(int type, PacketFamily family, String table) {
        return NftChannel.generic(Nft.NFNL_SUBSYS_NFTABLES << 8 | type, Netlink.NLM_F_REQUEST, family.number(), 0)
                .attributeText(Nft.NFTA_TABLE_NAME, table);
    }

    private interface Answers {
        void read(int request, Attributes answer) throws PacketFormatException;
    }

    /** Sends the requests in one datagram. Each gets one answer, or an error, and ENOENT is ignored. */
    private void ask(List<NetlinkWriter> requests, Answers answers) throws NetlinkException {
        int first = sequence;
        ByteArrayOutputStream datagram = new ByteArrayOutputStream();
        requests.forEach(request -> request.appendTo(datagram, sequence++));
        netlink.send(datagram.toByteArray(), WHAT);
        try {
            for (int missing = requests.size(); missing > 0; ) {
                for (NetlinkMessage message : NetlinkMessage.parseAll(netlink.receive(WHAT))) {
                    int number = message.sequence() - first;
                    if (number < 0 || number >= requests.size()) {
                        continue;
                    }
                    missing--;
                    int error = message.payload().i32("error, or nfgenmsg");
                    if (message.type() != Netlink.NLMSG_ERROR) {
                        answers.read(number, new Attributes(message.payload()));
                    } else if (error != -Errno.ENOENT) {
                        throw new NetlinkException(-error, WHAT);
                    }
                }
            }
        } catch (PacketFormatException e) {
            throw new NetlinkException(WHAT, e);
        }
    }
}
