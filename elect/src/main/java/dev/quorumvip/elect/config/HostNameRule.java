package dev.quorumvip.elect.config;

import dev.quorumvip.agent.app.config.ConfigSource;
import java.util.Optional;

/**
 * Chooses the name that the leader writes to the key: {@code --hostname}, or else {@code trigger-value}, or else the host name
 * up to its first dot, as vip-elector does.
 *
 * <p>vip-manager compares the key with {@code trigger-value}, or else with the full host name. If that differs from the chosen
 * name, vip-manager on this machine would never take the VIP, so there is a warning.
 *
 * @param besideVipManager whether vip-manager runs on this machine and reads the key
 */
record HostNameRule(ElectSettingReader reader, boolean besideVipManager) {
    private static final int LONGEST = 253;

    /** @param full this machine's host name, which may have dots */
    String choose(VipManagerFile file, String full) {
        Optional<String> flag = reader.text(ElectFlag.HOSTNAME).map(String::strip);
        ConfigSource source = flag.isPresent() ? new ConfigSource.Flag("--hostname") : new ConfigSource.Default();
        Optional<String> trigger = file.one(VipManagerFile.TRIGGER_VALUE);
        String brief = full.split("\\.", 2)[0];
        String chosen = flag.or(() -> trigger).orElse(brief);
        String compared = trigger.orElse(full);
        if (chosen.isEmpty()
                || chosen.length() > LONGEST
                || chosen.chars().anyMatch(c -> Character.isWhitespace(c) || Character.isISOControl(c))) {
            reader.problem("hostname", source, "'" + chosen + "' is not a host name: give one with --hostname");
        } else if (besideVipManager && !chosen.equals(compared)) {
            reader.warning(
                    "hostname",
                    source,
                    "the name '" + chosen
                            + "' will be written to the Consul key, but vip-manager on this machine expects '"
                            + compared + "'" + (trigger.isPresent() ? " (its trigger-value)" : " (the host name)")
                            + ". vip-manager would never take the VIP. Set 'trigger-value: " + chosen
                            + "' in vip-manager.yml, or start with '--hostname=" + compared + "'");
        } else if (besideVipManager && trigger.isPresent() && !chosen.equals(brief) && !chosen.equals(full)) {
            reader.warnThatIt(
                    VipManagerFile.TRIGGER_VALUE,
                    file.source(VipManagerFile.TRIGGER_VALUE),
                    "is '" + chosen + "', but this machine's host name is '" + full
                            + "'. Make sure that no other machine has the same trigger-value."
                            + " Otherwise both machines would take the VIP");
        }
        return chosen;
    }
}
