package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.linux.nftables.SimulatedNft;
import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/** Lasting faults of one machine's gates, address table and frame port. */
final class KernelFaults {
    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final int ETHERTYPE_AT = 12;
    private static final short OF_REHEARSAL = (short) 0x88b5;

    enum Adapter {
        GATES,
        ADDRESSES,
        FRAMES
    }

    enum Mode {
        /** Slow, but fast enough for a takeover. */
        SLOW,
        TOO_SLOW,
        FAILS,
        HANGS
    }

    KernelSabotage sabotage = KernelSabotage.NONE;

    private final SimulatedMachine machine;
    private final SimulatedNft gates;
    private final Set<AddressFamily> refused = EnumSet.noneOf(AddressFamily.class);
    private Duration addressCall = Duration.ZERO;
    private Duration frameDelay = Duration.ZERO;
    private boolean framesFail;

    KernelFaults(SimulatedMachine machine, SimulatedNft gates) {
        this.machine = machine;
        this.gates = gates;
    }

    /** @param family ignored for frames, and for an address table that is slow or hangs, because its lock is shared */
    void cause(Adapter adapter, Mode mode, AddressFamily family) {
        Duration delay = switch (mode) {
            case SLOW -> Duration.ofMillis(10);
            case TOO_SLOW -> Duration.ofMillis(400);
            case FAILS -> Duration.ZERO;
            case HANGS -> FOR_EVER;
        };
        switch (adapter) {
            case GATES -> {
                switch (mode) {
                    case SLOW -> gates.slowCommands(family, 20);
                    case TOO_SLOW -> gates.slowCommands(family, 200);
                    case HANGS -> gates.slowCommands(family, Integer.MAX_VALUE);
                    case FAILS ->
                        gates.dropCommands(
                                family,
                                family == AddressFamily.IPV4
                                        ? FenceFault.LOOPBACK_WITHOUT_ARP
                                        : FenceFault.IPV6_DISABLED);
                }
            }
            case ADDRESSES -> {
                addressCall = delay;
                if (mode == Mode.FAILS) {
                    refused.add(family);
                }
            }
            case FRAMES -> {
                frameDelay = delay;
                framesFail = mode == Mode.FAILS;
            }
        }
    }

    /** The fence still works, by transactions. */
    void disableArpOnLoopback() {
        gates.disableArpOnLoopback();
    }

    void repair() {
        gates.repair();
        refused.clear();
        addressCall = Duration.ZERO;
        frameDelay = Duration.ZERO;
        framesFail = false;
    }

    /** The process adds or removes an address. */
    void beforeAddressCall() {
        if (addressCall.isPositive() && !machine.kernel.isLocked()) {
            machine.kernel.lock(addressCall);
        }
    }

    void checkBind(AddressFamily family) throws IOException {
        if (refused.contains(family)) {
            throw new IOException(family + " is disabled");
        }
    }

    /** The process sends a frame. Returns how long it stays in the interface's queue. */
    Duration send(byte[] frame) throws FramePortException {
        if (framesFail && !(sabotage == KernelSabotage.FRAMES_ARE_NOT_REHEARSED && isRehearsal(frame))) {
            throw new FramePortException(
                    FramePortException.Reason.FAILED, SimulatedKernel.INTERFACE, "No buffer space available", null);
        }
        if (sabotage == KernelSabotage.SENDING_WAITS && frameDelay.isPositive()) {
            machine.block(frameDelay);
            return Duration.ZERO;
        }
        return frameDelay;
    }

    /** Whether the frame is addressed to its own sender, so that the switch discards it. */
    static boolean isRehearsal(byte[] frame) {
        return ByteBuffer.wrap(frame).getShort(ETHERTYPE_AT) == OF_REHEARSAL;
    }

    /** The fence as the sabotage leaves it. */
    KernelFence sabotaged(KernelFence fence) {
        return switch (sabotage) {
            case GATES_ARE_NOT_REHEARSED -> new Unrehearsed(fence, false);
            case FAMILIES_FAIL_TOGETHER -> new Unrehearsed(fence, true);
            default -> fence;
        };
    }

    private record Unrehearsed(KernelFence fence, boolean together) implements KernelFence {
        private boolean blocked() {
            return together
                    && Stream.of(AddressFamily.values())
                            .anyMatch(family -> fence.failure(family).isPresent());
        }

        @Override
        public boolean begin(long deadlineNanos) throws IOException {
            return !blocked() && fence.begin(deadlineNanos);
        }

        @Override
        public boolean extend(long deadlineNanos) throws IOException {
            return fence.extend(deadlineNanos) && !blocked();
        }

        @Override
        public boolean guard(Collection<InetAddress> ips) throws IOException {
            return !blocked() && fence.guard(ips);
        }

        @Override
        public boolean grant(Collection<InetAddress> ips) throws IOException {
            return fence.grant(ips);
        }

        @Override
        public void shut(Collection<InetAddress> ips) throws IOException {
            fence.shut(ips);
        }

        @Override
        public void remove(Collection<InetAddress> ips) throws IOException {
            fence.remove(ips);
        }
    }
}
