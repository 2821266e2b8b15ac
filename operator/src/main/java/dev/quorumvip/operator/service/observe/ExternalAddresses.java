package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.Claim;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What has addresses without a VirtualIP of Kubernetes: a pool may span them, and must not give them away.
 *
 * @param nodes the nodes' own addresses, and whose each is, as people are told
 * @param claims the VIPs that the agents know, also those that there is a VirtualIP for
 * @param conflicts addresses that agents did not claim, since another machine has them
 */
public record ExternalAddresses(Map<Address, String> nodes, List<Claim> claims, Map<Address, Conflict> conflicts) {
    public ExternalAddresses {
        nodes = Map.copyOf(nodes);
        claims = List.copyOf(claims);
        conflicts = Map.copyOf(conflicts);
    }

    /**
     * Another machine has an address.
     *
     * @param claimant who that is, as people are told
     * @param stays whether it had it for a while, and will not give it up by itself
     */
    public record Conflict(String claimant, boolean stays) {}

    /**
     * From what is known now.
     *
     * @param nodes the addresses of each node, by its name
     */
    public static ExternalAddresses of(Map<String, List<String>> nodes, Collection<VipStatus> vips) {
        Map<Address, String> owners = new HashMap<>();
        nodes.forEach((node, texts) ->
                Address.allValid(texts).forEach(address -> owners.putIfAbsent(address, "the node '" + node + "'")));
        Map<Address, Conflict> conflicts = new HashMap<>();
        vips.stream()
                .filter(vip -> vip.state() != VipState.HELD)
                .flatMap(vip -> Stream.ofNullable(vip.addressConflict()))
                .forEach(conflict -> Address.allValid(List.of(conflict.address()))
                        .forEach(address -> conflicts.put(address, new Conflict(conflict.claimant(), false))));
        return new ExternalAddresses(
                owners, vips.stream().map(ExternalAddresses::claim).toList(), conflicts);
    }

    private static Claim claim(VipStatus vip) {
        return new Claim(
                vip.name(),
                List.of(),
                Address.allValid(vip.addresses()),
                Map.of(),
                Claim.Standing.ACCEPTED,
                Instant.EPOCH);
    }
}
