package dev.quorumvip.cli.loadbalancer;

import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Completes the pools so that Services can keep the addresses that they show, and finds those that still cannot. It follows the
 * operator's rules for a Service that it takes over.
 */
final class Migration {
    /** @param obstacle what to change so that the Service keeps its addresses; empty if it keeps them */
    record Verdict(Service service, Optional<String> obstacle) {}

    private final List<Pool> pools;
    private final List<String> notes;
    private final List<Service> services;
    private final Set<String> nodeAddresses = new HashSet<>();

    /** The Services that show each address, oldest first. */
    private final Map<InetAddress, List<Service>> users = new LinkedHashMap<>();

    Migration(Inventory inventory, Conversion conversion) {
        pools = new ArrayList<>(conversion.pools());
        notes = new ArrayList<>(conversion.notes());
        services = inventory.services();
        for (Resource node : inventory.ofKind("Node")) {
            node.json()
                    .at("/status/addresses")
                    .forEach(each -> nodeAddresses.add(each.path("address").asText()));
        }
        for (Service service : services) {
            service.shown()
                    .forEach(ip ->
                            users.computeIfAbsent(ip, _ -> new ArrayList<>()).add(service));
        }
        keepAddressesOutsideOfPools();
        users.forEach((ip, sharing) -> {
            if (IpText.of(ip).matches(".*\\.(0|255)")) {
                notes.add(IpText.of(ip) + " is not kept if it is the network or broadcast address of a node's subnet");
            }
            if (namespacesOf(sharing).size() > 1) {
                pools.stream().filter(pool -> pool.contains(ip)).forEach(pool -> pool.shareAcrossNamespaces = true);
            }
        });
        pools.stream()
                .filter(pool -> Math.max(pool.addresses.size(), pool.serviceNamespaces.size()) > Pool.MOST_ENTRIES)
                .forEach(pool -> notes.add("pool " + pool.name + ": it lists more than " + Pool.MOST_ENTRIES
                        + " addresses or namespaces, and will be refused. Divide it"));
    }

    List<Pool> pools() {
        return pools;
    }

    List<String> notes() {
        return notes;
    }

    List<Verdict> verdicts() {
        return services.stream()
                .map(service -> new Verdict(
                        service,
                        service.shown().stream()
                                .flatMap(ip -> obstacle(service, ip).stream())
                                .findFirst()))
                .toList();
    }

    /** Adds pools for the shown addresses that no pool allows. They assign nothing automatically. */
    private void keepAddressesOutsideOfPools() {
        record Group(List<String> namespaces, Map<String, Object> template) {}
        Map<Group, List<PoolEntry>> groups = new LinkedHashMap<>();
        users.forEach((ip, sharing) -> {
            if (!isNodeAddress(ip)
                    && sharing.stream()
                            .anyMatch(each -> each.requestedPool().isEmpty()
                                    && allowing(each, ip).findAny().isEmpty())) {
                Map<String, Object> template = pools.stream()
                        .filter(pool -> pool.contains(ip))
                        .findFirst()
                        .map(pool -> pool.template)
                        .orElse(Map.of());
                groups.computeIfAbsent(new Group(namespacesOf(sharing), template), _ -> new ArrayList<>())
                        .add(PoolEntry.of(ip));
            }
        });
        groups.forEach((group, addresses) -> {
            for (int from = 0; from < addresses.size(); from += Pool.MOST_ENTRIES) {
                Pool pool = new Pool(
                        unusedName("kept-" + group.namespaces().getFirst()),
                        addresses.subList(from, Math.min(addresses.size(), from + Pool.MOST_ENTRIES)));
                pool.autoAssign = false;
                pool.serviceNamespaces = group.namespaces();
                pool.template.putAll(group.template());
                pools.add(pool);
            }
        });
    }

    private Optional<String> obstacle(Service service, InetAddress ip) {
        String address = IpText.of(ip);
        Optional<InetAddress> other = service.requested().stream()
                .filter(requested -> requested.getClass() == ip.getClass() && !requested.equals(ip))
                .findFirst();
        if (isNodeAddress(ip)) {
            return Optional.of(address + " is the address of a node: give the Service another one");
        } else if (other.isPresent()) {
            return Optional.of("it requests " + IpText.of(other.get())
                    + ": set the annotation quorumvip.io/addresses to " + address);
        } else if (allowing(service, ip).findAny().isEmpty()) {
            return Optional.of("it requests the pool " + service.requestedPool().orElseThrow()
                    + ", which does not offer it " + address + ": remove that annotation, and import again");
        }
        return users.getOrDefault(ip, List.of()).stream()
                .takeWhile(older -> !older.equals(service))
                .flatMap(older -> service
                        .sharingConflict(older)
                        .map(advice -> "it shares " + address + " with " + older + ": " + advice)
                        .stream())
                .findFirst();
    }

    private Stream<Pool> allowing(Service service, InetAddress ip) {
        boolean confined = pools.stream().anyMatch(pool -> pool.confineNamespaces && pool.selectsNamespaceOf(service));
        return pools.stream()
                .filter(pool -> service.requestedPool().orElse(pool.name).equals(pool.name))
                .filter(pool -> pool.assigns(ip, pools) && pool.admits(service, confined));
    }

    private boolean isNodeAddress(InetAddress ip) {
        return nodeAddresses.contains(IpText.of(ip));
    }

    private String unusedName(String wanted) {
        List<String> taken = pools.stream().map(pool -> pool.name).toList();
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? wanted : wanted + "-" + number)
                .filter(name -> !taken.contains(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> namespacesOf(List<Service> services) {
        return services.stream().map(Service::namespace).distinct().sorted().toList();
    }
}
