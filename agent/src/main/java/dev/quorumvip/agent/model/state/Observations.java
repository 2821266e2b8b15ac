package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the members have found out about a VIP's network. It is in the log, so that it outlives restarts and leaders. It needs
 * feature level 6.
 *
 * @param separate addresses whose subnets some member has had on separate interfaces. None of them may follow another address
 *     onto its interface
 * @param unanswered nodes that did not answer for an address while they held the VIP
 */
public record Observations(List<InetAddress> separate, List<Unanswered> unanswered) {
    static final Observations NONE = new Observations(List.of(), List.of());

    /** A node that did not answer for this address. */
    public record Unanswered(NodeId node, InetAddress address) {}

    public Observations {
        separate = List.copyOf(separate);
        unanswered = List.copyOf(unanswered);
    }

    /** The address for which the node did not answer; empty if nothing speaks against the node. */
    public Optional<InetAddress> unansweredOn(NodeId node) {
        return unanswered.stream()
                .filter(each -> each.node.equals(node))
                .map(Unanswered::address)
                .findFirst();
    }

    /** What is known against all other nodes. */
    public List<Unanswered> unansweredExcept(NodeId node) {
        return unanswered.stream().filter(each -> !each.node.equals(node)).toList();
    }

    Observations withSeparate(List<InetAddress> more) {
        return new Observations(
                Stream.concat(separate.stream(), more.stream()).distinct().toList(), unanswered);
    }

    Observations withUnanswered(List<Unanswered> now) {
        return new Observations(separate, now);
    }

    /** What still applies after a change of the definition: the facts about addresses that are placed as before. */
    Observations keptFor(VipDefinition before, VipDefinition next) {
        Predicate<InetAddress> same =
                ip -> next.addresses().stream().anyMatch(address -> address.ip().equals(ip))
                        && next.interfaceChoice()
                                .forAddress(ip)
                                .equals(before.interfaceChoice().forAddress(ip));
        return new Observations(
                separate.stream().filter(same).toList(),
                unanswered.stream()
                        .filter(each -> next.isLayer2() && same.test(each.address))
                        .toList());
    }
}
