package dev.quorumvip.cli.doctor;

import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the agent needs of the kernel, as far as /proc and /sys tell. */
record KernelChecks(HostFiles host) {
    /** The capabilities that an agent needs; numbers of linux/capability.h. */
    enum Capability {
        CAP_NET_ADMIN(12, "to bind addresses"),
        CAP_NET_RAW(13, "to announce addresses");

        private final int bit;
        private final String purpose;

        Capability(int bit, String purpose) {
            this.bit = bit;
            this.purpose = purpose;
        }
    }

    private static final Pattern EFFECTIVE = Pattern.compile("CapEff:\\s*([0-9a-f]{1,16})\\s*");
    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4}).*");
    private static final Set<String> FALLBACK_CLOCKS = Set.of("jiffies", "refined-jiffies", "acpi_pm", "hpet", "pit");

    /** Whether this process has a capability in effect: the line CapEff of proc_pid_status(5). */
    CheckOutcome capability(Capability capability) {
        Optional<String> effective = host.lines("/proc/self/status").stream()
                .map(EFFECTIVE::matcher)
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1))
                .findFirst();
        if (effective.isEmpty()) {
            return CheckOutcome.warn(capability.name(), "cannot be read from /proc/self/status", "mount /proc");
        }
        if (new BigInteger(effective.get(), 16).testBit(capability.bit)) {
            return CheckOutcome.ok(capability.name(), "in effect");
        }
        return CheckOutcome.fail(
                capability.name(),
                "is missing. The agent needs this capability " + capability.purpose,
                "run as root, or set AmbientCapabilities=CAP_NET_ADMIN CAP_NET_RAW in the systemd unit");
    }

    /** Whether the kernel keeps IFA_PROTO, which marks an address as ours: Linux 5.18. */
    CheckOutcome version() {
        String release = host.read("/proc/sys/kernel/osrelease").orElse("unknown");
        Matcher matcher = RELEASE.matcher(release);
        if (!matcher.matches()) {
            return CheckOutcome.warn(
                    "kernel", "the version '" + release + "' is not recognized", "use Linux 5.18 or newer");
        }
        int major = Integer.parseInt(matcher.group(1));
        int minor = Integer.parseInt(matcher.group(2));
        if (major > 5 || (major == 5 && minor >= 18)) {
            return CheckOutcome.ok("kernel", "Linux " + release + " can tag the addresses that the agent adds");
        }
        return CheckOutcome.warn(
                "kernel",
                "Linux " + release
                        + " cannot tag the addresses that the agent adds. "
                        + "The agent relies on its data directory to find leftover addresses",
                "use Linux 5.18 or newer");
    }

    /** Whether the kernel has nf_tables, which the kernel fence needs. */
    CheckOutcome nfTables() {
        // proc_kallsyms(5) shows the names to every user, and the addresses to root only.
        if (host.exists("/sys/module/nf_tables") || host.mentions("/proc/kallsyms", " nf_tables_")) {
            return CheckOutcome.ok("nf_tables", "in the kernel");
        }
        String modules =
                "/lib/modules/" + host.read("/proc/sys/kernel/osrelease").orElse("");
        boolean loadable = Stream.of("/modules.dep", "/modules.builtin")
                .anyMatch(list -> host.mentions(modules + list, "/nf_tables.ko"));
        return loadable
                ? CheckOutcome.ok("nf_tables", "can be loaded")
                : CheckOutcome.warn(
                        "nf_tables",
                        "not found, so a failover takes seconds. If the agent hangs, the other nodes must wait until "
                                + "the kernel expires its addresses",
                        "modprobe nf_tables, or use a kernel with CONFIG_NF_TABLES");
    }

    /**
     * Which counter the kernel's clocks run on. The slow ones are what it falls back to when the better one proved
     * unsteady.
     */
    CheckOutcome clocksource() {
        Optional<String> name = host.read("/sys/devices/system/clocksource/clocksource0/current_clocksource");
        if (name.isEmpty()) {
            return CheckOutcome.warn("clocksource", "cannot be read from /sys", "mount /sys");
        }
        return FALLBACK_CLOCKS.contains(name.get())
                ? CheckOutcome.warn(
                        "clocksource",
                        name.get() + " is a fallback clock source. "
                                + "The kernel uses it when the CPU's counter is missing or unstable",
                        "look for 'clocksource' in dmesg. In a virtual machine, choose the hypervisor's clock")
                : CheckOutcome.ok("clocksource", name.get());
    }
}
