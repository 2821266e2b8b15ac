package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * One call of the provider program.
 *
 * @param grant empty for the check of a standby
 * @param sharesSubnet whether to ask if IPv6 addresses of one /64 can only be attached together
 */
public record ProviderCall(
        Action action, String vip, Optional<GrantNumber> grant, List<InetAddress> ips, boolean sharesSubnet) {
    public enum Action {
        ATTACH,
        CHECK,
        DETACH;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What the exit status means. */
    enum Answer {
        /** The action has succeeded; for a check, the addresses are attached here. */
        YES,
        /** A check has found an address elsewhere or nowhere. */
        ELSEWHERE,
        /** The provider attaches a /64 only as a whole. */
        WHOLE_SUBNET,
        UNKNOWN
    }

    public ProviderCall {
        ips = List.copyOf(ips);
    }

    /** The call of a holder. */
    public ProviderCall(Action action, String vip, GrantNumber grant, List<InetAddress> ips) {
        this(action, vip, Optional.of(grant), ips, false);
    }

    Answer answer(Ended ended) {
        return switch (ended.status().orElse(-1)) {
            case 0 -> Answer.YES;
            case 1 -> action == Action.CHECK ? Answer.ELSEWHERE : Answer.UNKNOWN;
            case 3 -> sharesSubnet ? Answer.WHOLE_SUBNET : Answer.UNKNOWN;
            default -> Answer.UNKNOWN;
        };
    }

    String grantText() {
        return grant.map(GrantNumber::toString).orElse("0");
    }

    /** {@code PROGRAM… ACTION GRANT ADDRESS…} */
    List<String> command(List<String> program) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(action.word(), grantText()));
        ips.forEach(ip -> command.add(IpText.of(ip)));
        return command;
    }

    Map<String, String> environment() {
        return sharesSubnet ? Map.of("VIP_NAME", vip, "VIP_SHARES_SUBNET", "1") : Map.of("VIP_NAME", vip);
    }
}
