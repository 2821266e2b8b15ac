package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One call of the provider program. */
public record ProviderCall(Action action, String vip, GrantNumber grant, List<InetAddress> ips) {
    public enum Action {
        ATTACH,
        CHECK,
        DETACH;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public ProviderCall {
        ips = List.copyOf(ips);
    }

    /** {@code PROGRAM… ACTION GRANT ADDRESS…} */
    List<String> command(List<String> program) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(action.word(), grant.toString()));
        ips.forEach(ip -> command.add(IpText.of(ip)));
        return command;
    }
}
