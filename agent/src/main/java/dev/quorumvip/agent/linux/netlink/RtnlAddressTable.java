package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the kernel's addresses over rtnetlink(7). Addresses are bound with {@code noprefixroute}, and IPv6 addresses also with
 * {@code nodad}. They carry the protocol number 0x51 (IFA_PROTO, Linux 5.18), so that an agent can recognise them.
 */
public final class RtnlAddressTable implements AddressTable, AutoCloseable {
    private static final int BIND = Netlink.NLM_F_CREATE | Netlink.NLM_F_EXCL;
    private static final int EXTEND = Netlink.NLM_F_REPLACE;

    /** The kernel's errors for a missing address or interface. */
    private static final Set<Integer> GONE = Set.of(Errno.EADDRNOTAVAIL, Errno.ENODEV, Errno.ENXIO);

    private static final int SCOPE_AT = 6; // of rtm_scope and rtm_flags in struct rtmsg
    private static final int FLAGS_AT = 8;

    /** Saving them takes 2 MB. A router may have a million on one interface. */
    private static final int MOST_RESTORED_ROUTES = 20_000;

    private static final Path IPV4_SETTINGS = Path.of("/proc/sys/net/ipv4/conf");
    private static final Path IPV6_SETTINGS = Path.of("/proc/sys/net/ipv6/conf");

    private static final Logger LOG = LoggerFactory.getLogger(RtnlAddressTable.class);

    private final NetlinkChannel channel;
    private final Precedence precedence = new Precedence();

    /**
     * The addresses that this object has bound and not yet removed. Other addresses with our protocol number may belong to
     * another agent.
     */
    private final Set<AddressOnLink> bound = ConcurrentHashMap.newKeySet();

    private RtnlAddressTable(NetlinkChannel channel) {
        this.channel = channel;
    }

    /** Opens the table of the calling thread's network namespace. Only changes require privileges. */
    public static RtnlAddressTable open() throws NetlinkException {
        return new RtnlAddressTable(NetlinkChannel.openFiltering());
    }

    /** The addresses in the calling thread's network namespace. */
    public static Set<InetAddress> localAddresses() throws NetlinkException {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            return Set.copyOf(AddressMessage.select(channel, address -> Optional.of(address.ip())));
        }
    }

    @Override
    public void bind(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime) throws IOException {
        throwAny(bindAll(List.of(new AddressOnLink(interfaceIndex, ip, prefixLength)), validLifetime));
    }

    @Override
    public void extend(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime)
            throws IOException {
        throwAny(extendAll(List.of(new AddressOnLink(interfaceIndex, ip, prefixLength)), validLifetime));
    }

    @Override
    public boolean unbind(int interfaceIndex, InetAddress ip, int prefixLength) throws IOException {
        List<AddressOnLink> address = List.of(new AddressOnLink(interfaceIndex, ip, prefixLength));
        keepSecondaries(address);
        Map<AddressOnLink, IOException> refused =
                channel.changeAll("unbind", address, RtnlAddressTable::removal, Set.of());
        boolean gone = refused.values().stream()
                .anyMatch(e -> e instanceof NetlinkException why && GONE.contains(why.errno()));
        if (!gone) {
            throwAny(refused);
        }
        return !gone;
    }

    @Override
    public Map<AddressOnLink, IOException> bindAll(Collection<AddressOnLink> all, Duration validLifetime) {
        return bindAll(all, validLifetime, Map.of());
    }

    @Override
    public Map<AddressOnLink, IOException> bindAll(
            Collection<AddressOnLink> all, Duration validLifetime, Map<AddressOnLink, Long> metrics) {
        bound.addAll(all);
        all.forEach(precedence.metrics()::remove);
        precedence.metrics().putAll(metrics);
        Map<AddressOnLink, IOException> refused =
                channel.changeAll("bind", all, addition(BIND, validLifetime), Set.of());
        List<AddressOnLink> existing = refused.entrySet().stream()
                .filter(e -> e.getValue() instanceof NetlinkException why && why.errno() == Errno.EEXIST)
                .map(Map.Entry::getKey)
                .toList();
        if (!existing.isEmpty()) {
            refused.keySet().removeAll(existing);
            refused.putAll(replace(existing, validLifetime, metrics));
        }
        return refused;
    }

    /**
     * Removes and rebinds addresses that another process added. Updating them is not enough: an IPv6 address would keep its
     * prefix, and would stay unusable if duplicate address detection failed when it was added.
     */
    private Map<AddressOnLink, IOException> replace(
            List<AddressOnLink> existing, Duration validLifetime, Map<AddressOnLink, Long> metrics) {
        try {
            unbindAll(underEveryPrefix(existing));
            bound.addAll(existing);
            precedence.metrics().putAll(metrics);
        } catch (IOException e) {
            return existing.stream().collect(Collectors.toMap(address -> address, address -> e));
        }
        return channel.changeAll("bind", existing, addition(BIND, validLifetime), Set.of());
    }

    @Override
    public Map<AddressOnLink, IOException> extendAll(Collection<AddressOnLink> all, Duration validLifetime) {
        return channel.changeAll("extend the lifetime of", all, addition(EXTEND, validLifetime), Set.of());
    }

    @Override
    public Map<AddressOnLink, IOException> unbindAll(Collection<AddressOnLink> all) {
        keepSecondaries(all);
        List<NetlinkChannel.Change> othersRoutes = othersRoutes(all);
        Map<AddressOnLink, IOException> refused = channel.changeAll("unbind", all, RtnlAddressTable::removal, GONE);
        channel.changeAll(othersRoutes, number -> "restore a route"); // The kernel rejects routes that still exist.
        all.stream().filter(address -> !refused.containsKey(address)).forEach(bound::remove);
        all.forEach(precedence.metrics()::remove);
        return refused;
    }

    /** Removes only the addresses that this object has bound. */
    @Override
    public void unbindOurs(Consumer<Exception> failures) {
        unbindAll(List.copyOf(bound)).values().forEach(failures);
    }

    @Override
    public boolean keepBehindOwn(Collection<AddressOnLink> all, Duration validLifetime) throws IOException {
        Duration lifetime = AddressTable.wholeSeconds(validLifetime);
        List<NetlinkChannel.Change> corrections =
                precedence.corrections(AddressMessage.list(channel), Set.copyOf(all), lifetime);
        throwAny(channel.changeAll(corrections, number -> "move a VIP to the end of the address list"));
        return !corrections.isEmpty();
    }

    /** The kernel removes IPv6 addresses without complaint where it refuses to add them, so this also asks whether it has IPv6. */
    @Override
    public void rehearse(Link link, AddressFamily family) throws IOException {
        AddressTable.super.rehearse(link, family);
        if (family == AddressFamily.IPV4) {
            return;
        }
        String request = "bind IPv6 addresses on " + link.name();
        try {
            // Files.readString begins with a read of one byte, after which a sysctl reports the end of its file.
            if (!Files.readAllLines(IPV6_SETTINGS.resolve(link.name()).resolve("disable_ipv6"))
                    .contains("0")) {
                throw new NetlinkException(
                        Errno.EACCES,
                        request,
                        "net.ipv6.conf." + link.name().replace('.', '/') + ".disable_ipv6 is set");
            }
        } catch (NoSuchFileException e) {
            // A sandbox may hide all sysctls.
            if (Files.isDirectory(IPV4_SETTINGS)) {
                throw new NetlinkException(
                        Errno.EAFNOSUPPORT, request, "the kernel has no IPv6, or the interface's MTU is below 1280");
            }
        }
    }

    @Override
    public List<BoundAddress> list() throws NetlinkException {
        return list(any -> true);
    }

    @Override
    public List<BoundAddress> list(Predicate<BoundAddress> wanted) throws NetlinkException {
        return AddressMessage.select(
                channel, address -> Optional.of(address.toBoundAddress()).filter(wanted));
    }

    /** Closes the socket. Later calls fail with EBADF. The addresses remain bound. */
    @Override
    public void close() {
        channel.close();
    }

    private Function<AddressOnLink, List<NetlinkChannel.Change>> addition(int newaddrFlags, Duration validLifetime) {
        Duration lifetime = AddressTable.wholeSeconds(validLifetime);
        return address -> List.of(precedence.addition(address, lifetime, newaddrFlags));
    }

    private static List<NetlinkChannel.Change> removal(AddressOnLink address) {
        return List.of(flags -> AddressMessage.ours(address, false, Duration.ZERO)
                .writeKey(new NetlinkWriter(Rtnetlink.RTM_DELADDR, flags)));
    }

    /**
     * Sets {@code promote_secondaries} on the interfaces. Otherwise the kernel removes all IPv4 addresses of a subnet
     * from an interface together with the first one.
     */
    private void keepSecondaries(Collection<AddressOnLink> leaving) {
        List<NetlinkChannel.Change> changes = leaving.stream()
                .filter(address -> address.ip() instanceof Inet4Address && !address.equals(address.asSingle()))
                .map(AddressOnLink::interfaceIndex)
                .distinct()
                .<NetlinkChannel.Change>map(index -> flags ->
                        LinkMessage.writePromoteSecondaries(new NetlinkWriter(Rtnetlink.RTM_NEWLINK, flags), index))
                .toList();
        channel.changeAll(changes, number -> "set promote_secondaries")
                .values()
                .forEach(refusal -> LOG.atDebug()
                        .addKeyValue("reason", refusal.getMessage())
                        .log("removing this address may also remove other addresses of its subnet"));
    }

    /**
     * The changes that restore other programs' routes on interfaces that may now lose their last IPv4 address. The kernel
     * then removes all IPv4 routes of the interface ({@code fib_disable_ip} in net/ipv4/fib_frontend.c).
     */
    private List<NetlinkChannel.Change> othersRoutes(Collection<AddressOnLink> leaving) {
        List<NetlinkChannel.Change> routes = new ArrayList<>();
        for (int index : leaving.stream()
                .filter(address -> address.ip() instanceof Inet4Address)
                .map(AddressOnLink::interfaceIndex)
                .filter(precedence.withoutOwn()::contains)
                .collect(Collectors.toSet())) {
            try {
                routes.addAll(othersRoutes(index));
            } catch (NetlinkException e) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("other programs' routes may be lost: the agent is removing the interface's last IPv4 "
                                + "address, and could not save the routes first");
            }
        }
        return routes;
    }

    /** Returns the routes in an order that the kernel accepts. */
    private List<NetlinkChannel.Change> othersRoutes(int interfaceIndex) throws NetlinkException {
        List<byte[]> routes = channel.list(
                RouteMessage.dump(Rtnetlink.RTM_GETROUTE, Rtnetlink.AF_INET, 0)
                        .attributeU32(Rtnetlink.RTA_OIF, interfaceIndex),
                "list the routes of interface " + interfaceIndex,
                payload -> RouteMessage.parse(payload).isOthers(interfaceIndex),
                MOST_RESTORED_ROUTES);
        if (routes.size() == MOST_RESTORED_ROUTES) {
            LOG.atWarn()
                    .addKeyValue("restored", MOST_RESTORED_ROUTES)
                    .log(
                            "other programs' routes may be lost: the agent is removing the interface's last IPv4 "
                                    + "address, and cannot save that many routes. Give the interface an IPv4 address of its own");
        }
        return routes.stream()
                // A gateway is reached by a route of a narrower scope, which has a higher number.
                .sorted(Comparator.comparing((byte[] route) -> Byte.toUnsignedInt(route[SCOPE_AT]))
                        .reversed())
                .map(RtnlAddressTable::restoring)
                .toList();
    }

    private static NetlinkChannel.Change restoring(byte[] listed) {
        ByteBuffer route = ByteBuffer.wrap(listed).order(ByteOrder.nativeOrder());
        // The other flags describe the state of the interface when the route was listed.
        route.putInt(FLAGS_AT, route.getInt(FLAGS_AT) & Rtnetlink.RTNH_F_ONLINK);
        return flags -> new NetlinkWriter(Rtnetlink.RTM_NEWROUTE, flags | Netlink.NLM_F_CREATE | Netlink.NLM_F_APPEND)
                .bytes(listed);
    }

    private static void throwAny(Map<?, ? extends IOException> refused) throws IOException {
        for (IOException refusal : refused.values()) {
            throw refusal;
        }
    }
}
