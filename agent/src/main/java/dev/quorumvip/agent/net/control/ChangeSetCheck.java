package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.net.rest.ConflictException;
import dev.quorumvip.agent.net.rest.ControlPlaneException;
import dev.quorumvip.agent.net.rest.InvalidRequestException;
import dev.quorumvip.agent.net.rest.UnknownNameException;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks a change set against the cluster's VIPs, in the same way for a dry run and a real one. It needs no copy of the log. */
final class ChangeSetCheck {
    /** A log entry may have 128 KiB. */
    private static final int MOST_BYTES = 120 * 1024;

    private ChangeSetCheck() {}

    /** The command that makes the changes. */
    static Command.Transaction transaction(VipChangeSet changes, List<VipStatus> vips) throws ControlPlaneException {
        Map<String, VipDefinition> present = new HashMap<>();
        Set<String> wanted = changes.set().values().stream()
                .flatMap(definition -> definition.addresses().stream())
                .map(address -> IpText.of(address.ip()))
                .collect(Collectors.toSet());
        for (VipStatus vip : vips) {
            // The others cannot affect the result, and reading all would take time in proportion to the cluster's size.
            boolean concerned = changes.set().containsKey(vip.name())
                    || changes.delete().contains(vip.name())
                    || vip.addresses().stream().anyMatch(cidr -> wanted.contains(cidr.split("/", 2)[0]));
            // A VIP that is being deleted keeps its addresses until its holder has released them.
            if (concerned
                    && DefinitionReader.read(Json.tree(vip.spec())) instanceof Reading.Read(VipDefinition definition)) {
                present.put(vip.name(), definition);
            }
        }
        VipChangeSet.Refusal refusal = changes.refusal(present).orElse(null);
        if (refusal != null) {
            throw explain(refusal);
        }
        Command.Transaction transaction = changes.transaction(present);
        if (LogCodec.encodeEntry(List.of(transaction)).length > MOST_BYTES) {
            throw new InvalidRequestException(
                    "set", ProblemReason.INVALID_VALUE, "the request has too many changes: send fewer at a time");
        }
        return transaction;
    }

    private static ControlPlaneException explain(VipChangeSet.Refusal refusal) {
        String vip = refusal.vip();
        return switch (refusal.cause()) {
            case UNKNOWN_VIP -> new UnknownNameException("virtual IP", vip);
            case OWNED, STALE_OWNER ->
                new ConflictException(
                        vip + ".owner",
                        ProblemReason.OWNED,
                        "virtual IP '" + vip
                                + "' is owned by another program, such as the Kubernetes operator. Make the change there, "
                                + "or use 'quorumvip vip set --take-over'");
            default ->
                new ConflictException(
                        vip + ".address",
                        ProblemReason.ADDRESS_IN_USE,
                        "another virtual IP already uses one of these addresses. To rename a virtual IP, delete the old name in the same step (--prune). To move an address, first remove it from the other virtual IP");
        };
    }
}
