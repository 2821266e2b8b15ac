package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.linux.nftables.SimulatedNft;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One machine's interface: its addresses outlive the agent's process until their lifetimes end, late at times. */
final class SimulatedKernel implements AddressTable {
    static final String INTERFACE = "eth0";
    static final int INDEX = 2;

    /** Has the cluster address if the VIPs have a separate segment. */
    private static final int CLUSTER_INDEX = 3;

    private final Map<InetAddress, Long> goneAt = new HashMap<>();
    /** What a person put there, with the prefix of the subnet; true once an agent here has held the address beside it. */
    private final Map<InetAddress, Boolean> byHand = new HashMap<>();

    private final SimulatedMachine machine;
    private final SingleHolderSimulation world;
    private final SimulatedNft gates;
    final KernelFaults faults;

    /** Whether the interface has a MAC address even if the segment is not separate. */
    boolean hasMac;

    private boolean carrier = true;
    private long lockedUntil;
    private Runnable beforeBind = () -> {};

    SimulatedKernel(SimulatedMachine machine, SingleHolderSimulation world) {
        this.machine = machine;
        this.world = world;
        this.gates = new SimulatedNft(
                machine::kernelClock, this::entered, this::left, world.sabotage != Sabotage.LATE_TRANSACTIONS_COUNT);
        this.faults = new KernelFaults(machine, gates);
    }

    /**
     * Whether anybody who asks for the address gets an answer from here. What a person put on a machine that never held the
     * address is a stranger's, and does not count.
     */
    boolean serves(InetAddress ip) {
        return (has(ip) || byHand.getOrDefault(ip, false)) && gates.passes(ip);
    }

    private boolean has(InetAddress ip) {
        Long at = goneAt.get(ip);
        return at != null && machine.kernelClock() - at < 0;
    }

    /**
     * The gates of a process that starts here.
     *
     * @param process how it reads the clock
     */
    NftFence fence(MonotonicClock process) {
        Duration lease = machine.plan.timing().leaseDuration();
        return gates.fence(
                world.sabotage == Sabotage.LEASE_OUTLASTS_THE_PROMISE ? lease.plusMillis(200) : lease, process);
    }

    /** What an earlier life held goes, under every prefix. */
    void clear() {
        goneAt.clear();
        byHand.values().removeIf(held -> held);
    }

    /** A person types the address in; without a gate that holds only as long as the agent lives, so it has to have one. */
    boolean addByHand(InetAddress ip) {
        if (!machine.plan.fenced() || (has(ip) && ip.getAddress().length == 16)) {
            return false;
        }
        return byHand.putIfAbsent(ip, has(ip)) == null;
    }

    /** All that was typed in goes, and is returned. */
    List<BoundAddress> removeWhatWasAddedByHand() {
        List<BoundAddress> gone = listByHand();
        byHand.clear();
        return gone;
    }

    private List<BoundAddress> listByHand() {
        return byHand.keySet().stream().map(SimulatedKernel::typedIn).toList();
    }

    static BoundAddress typedIn(InetAddress ip) {
        int prefixLength = ip.getAddress().length == 4 ? 24 : 64;
        return new BoundAddress(ip, prefixLength, INDEX, false, Optional.empty());
    }

    /** Another program flushes the ruleset, and then keeps the fence from being restored. */
    void flushRuleset() {
        gates.flushRuleset();
    }

    void recover(NftFence fence) {
        gates.recover(fence);
    }

    void restore(NftFence fence) {
        gates.restore(fence);
    }

    /** Another program holds the lock for addresses and links. The kernel itself needs it to remove an expired address. */
    void lock(Duration span) {
        lockedUntil = world.time.now() + span.toNanos();
        long free = machine.kernelClock()
                + span.plus(SingleHolderSimulation.TICK.multipliedBy(2)).toNanos();
        goneAt.replaceAll((ip, at) -> has(ip) ? Math.max(at, free) : at);
    }

    void beforeNextBind(Runnable once) {
        beforeBind = () -> {
            beforeBind = () -> {};
            once.run();
        };
    }

    boolean isLocked() {
        return world.time.now() < lockedUntil;
    }

    boolean remove(InetAddress ip) {
        return goneAt.remove(ip) != null;
    }

    Link link() {
        MacAddress mac = world.segment.isSeparate() || hasMac
                ? new MacAddress(0x02_00_00_00_01_00L + machine.number)
                : MacAddress.ZERO;
        return new Link(INDEX, INTERFACE, mac, true, carrier);
    }

    void setCarrier(boolean now) {
        carrier = now;
    }

    @Override
    public void bind(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime) throws IOException {
        beforeBind.run();
        faults.beforeAddressCall();
        machine.awaitKernel();
        faults.checkBind(AddressFamily.of(ip));
        entered();
        long latest = FencePlan.LATENESS.toNanos() - 1;
        long late = world.chance.below(4) == 0 ? latest : world.chance.random().nextLong(latest);
        goneAt.put(
                ip,
                machine.kernelClock() + AddressTable.wholeSeconds(validLifetime).toNanos() + late);
        if (ip.getAddress().length == 4) {
            byHand.computeIfPresent(ip, (typedIn, held) -> true);
        } else {
            byHand.remove(ip); // an interface has an IPv6 address once
        }
        left();
    }

    @Override
    public void extend(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime)
            throws IOException {
        bind(interfaceIndex, ip, prefixLength, validLifetime);
    }

    @Override
    public boolean unbind(int interfaceIndex, InetAddress ip, int prefixLength) {
        faults.beforeAddressCall();
        machine.awaitKernel();
        entered();
        if (prefixLength < ip.getAddress().length * Byte.SIZE) {
            return byHand.remove(ip) != null;
        }
        if (world.sabotage == Sabotage.RELEASE_BEFORE_UNBIND && has(ip)) {
            world.time.after(Duration.ofMillis(200), () -> remove(ip));
            return true;
        }
        return remove(ip);
    }

    @Override
    public void rehearse(Link link, AddressFamily family) throws IOException {
        if (faults.sabotage != KernelSabotage.ADDRESSES_ARE_NOT_REHEARSED) {
            AddressTable.super.rehearse(link, family);
            faults.checkBind(family);
        }
    }

    /** Each is put anew, as after the machine's own address has come back. */
    @Override
    public boolean keepBehindOwn(Collection<AddressOnLink> all, Duration validLifetime) throws IOException {
        List<AddressOnLink> there = all.stream().filter(a -> has(a.ip())).toList();
        for (AddressOnLink each : there) {
            bind(each.interfaceIndex(), each.ip(), each.prefixLength(), validLifetime);
        }
        return !there.isEmpty();
    }

    /** The process is held up just before the kernel does what it was asked for. */
    private void entered() {
        machine.heldUp(Happening.HELD_UP_IN_KERNEL_CALL);
    }

    /** Or just after. */
    private void left() {
        world.touched();
        machine.heldUp(Happening.HELD_UP_IN_KERNEL_CALL);
    }

    @Override
    public List<BoundAddress> list() {
        machine.awaitKernel();
        Stream<BoundAddress> ours = goneAt.keySet().stream()
                .filter(this::has)
                .map(ip -> new BoundAddress(ip, ip.getAddress().length * Byte.SIZE, INDEX, true, Optional.empty()));
        if (world.segment.isSeparate()) {
            ours = Stream.concat(
                    ours,
                    Stream.of(new BoundAddress(machine.address.ip(), 32, CLUSTER_INDEX, false, Optional.empty())));
        }
        return world.sabotage == Sabotage.OTHER_PREFIXES_ARE_LEFT
                ? ours.toList()
                : Stream.concat(ours, listByHand().stream()).toList();
    }

    LinkTable links() {
        return new LinkTable() {
            @Override
            public Optional<Link> byName(String name) {
                return list().stream().filter(l -> l.name().equals(name)).findFirst();
            }

            @Override
            public List<Link> list() {
                machine.awaitKernel();
                return List.of(link());
            }
        };
    }
}
