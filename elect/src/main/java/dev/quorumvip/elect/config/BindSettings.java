package dev.quorumvip.elect.config;

import dev.quorumvip.agent.app.config.ConfigSource;
import dev.quorumvip.agent.app.config.KernelFenceMode;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.api.VipAddressSyntax;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Reads the settings for {@code --bind}, most of them from vip-manager's file. */
record BindSettings(ElectSettingReader reader, VipManagerFile file) {
    /** In a shorter time this program could not confirm that it still has the lock, and then bind the VIP. */
    private static final Duration SHORTEST_LOCK_DELAY = Duration.ofSeconds(1);

    /** Empty if something is wrong. That was added to the reader's problems. */
    Optional<ElectConfig.Bind> read(Duration lockDelay) {
        if (lockDelay.compareTo(SHORTEST_LOCK_DELAY) < 0) {
            reader.problem(
                    "lock-delay",
                    new ConfigSource.Flag(ElectFlag.LOCK_DELAY.option()),
                    "is " + DurationText.of(lockDelay) + ", but must be at least "
                            + DurationText.of(SHORTEST_LOCK_DELAY)
                            + " with --bind, because this machine needs that time to remove the VIP after its "
                            + "session ends");
        }
        for (String key : VipManagerFile.MANAGER_TYPE) {
            file.one(key)
                    .filter(type -> !type.equalsIgnoreCase("basic"))
                    .ifPresent(type -> reader.problem(
                            key,
                            file.source(key),
                            "is '" + type
                                    + "', but --bind calls no provider's API, so clients would not follow the VIP."
                                    + " Omit --bind, and keep vip-manager running"));
        }
        Optional<InetAddress> ip = required(VipManagerFile.IP, BindSettings::address);
        Optional<String> name = required(VipManagerFile.INTERFACE, text -> new InterfaceChoice.Named(text).name());
        Optional<VipAddress> vip =
                ip.flatMap(address -> required(VipManagerFile.NETMASK, text -> withMask(address, text)));
        KernelFenceMode fence = ElectConfigLoader.oneOf(reader, ElectFlag.KERNEL_FENCE, KernelFenceMode.AUTO);
        return vip.flatMap(address -> name.map(there -> new ElectConfig.Bind(address, there, fence)));
    }

    private <T> Optional<T> required(String key, Function<String, T> parse) {
        Optional<String> text = file.one(key);
        if (text.isEmpty() && file.isValid()) {
            reader.problem(key, file.source(key), "is required with --bind");
        }
        return text.flatMap(given -> reader.value(file.source(key), key, given, parse));
    }

    private static InetAddress address(String text) {
        InetAddress ip = IpText.parse(IpText.withoutBrackets(text));
        return usable(new VipAddress(ip, Cidr.bits(ip))).ip();
    }

    /** Applies the agent's rules for the address of a VIP. */
    private static VipAddress usable(VipAddress address) {
        try {
            VipAddressSyntax.check(address.toString());
            return address;
        } catch (VipAddressException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** vip-manager also takes -1, for the default mask. Here that is a single address. */
    private static VipAddress withMask(InetAddress ip, String text) {
        int mask;
        try {
            String cidr = VipAddressSyntax.normalize(IpText.of(ip) + "/" + text.replaceFirst("^/", ""));
            mask = Integer.parseInt(cidr.substring(cidr.indexOf('/') + 1));
        } catch (VipAddressException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a netmask: use a value such as 24 or 255.255.255.0", e);
        }
        return usable(new VipAddress(ip, mask == -1 ? Cidr.bits(ip) : mask));
    }
}
