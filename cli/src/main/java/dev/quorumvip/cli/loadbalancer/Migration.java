package dev.quorumvip.cli.loadbalancer;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.allocation.AllocationRequest;
import dev.quorumvip.allocation.Pool;
import dev.quorumvip.allocation.ServiceAnnotations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completes the pools so that Services can keep the addresses that they show, and finds those that still cannot. */
final class Migration {
    /** @param obstacle what to change so that the Service keeps its addresses; empty if it keeps them */
    record Verdict(Service service, Optional<String> obstacle) {}

    private static final Pattern VALID_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** Leaves room for a number. */
    private static final int LONGEST_STEM = 58;

    private final List<PoolDraft> pools;
    private final List<String> notes;
    private final List<Service> services;
    private final Set<Address> nodeAddresses = new HashSet<>();

    /** The Services that show each address, oldest first. */
    private final Map<Address, List<Service>> users = new LinkedHashMap<>();

    Migration(Inventory inventory, Conversion conversion) {
        pools = new ArrayList<>(conversion.pools());
        notes = new ArrayList<>(conversion.notes());
        services = inventory.services();
        pools.stream().filter(pool -> !VALID_NAME.matcher(pool.name).matches()).forEach(this::rename);
        for (Resource node : inventory.ofKind("Node")) {
            nodeAddresses.addAll(
                    Address.allValid(node.json().at("/status/addresses").findValuesAsText("address")));
        }
        for (Service service : services) {
            service.shown()
                    .forEach(ip ->
                            users.computeIfAbsent(ip, _ -> new ArrayList<>()).add(service));
        }
        addPoolsForShownAddresses();
        users.keySet().stream()
                .filter(ip -> ip.toString().matches(".*\\.(0|255)"))
                .forEach(ip ->
                        notes.add(ip + " is not kept if it is the network or broadcast address of a node's subnet"));
        pools.stream()
                .filter(pool -> Math.max(pool.addresses.size(), pool.serviceNamespaces.size()) > PoolDraft.MOST_ENTRIES)
                .forEach(pool -> notes.add("pool " + pool.name + ": it lists more than " + PoolDraft.MOST_ENTRIES
                        + " addresses or namespaces, and will be refused. Divide it"));
    }

    List<PoolDraft> pools() {
        return pools;
    }

    List<String> notes() {
        return notes;
    }

    List<Verdict> verdicts() {
        List<Pool> assigning = assigning();
        return services.stream()
                .map(service -> new Verdict(
                        service,
                        service.shown().stream()
                                .flatMap(ip -> obstacle(service, ip, assigning).stream())
                                .findFirst()))
                .toList();
    }

    private List<Pool> assigning() {
        return Pool.assigning(pools.stream().map(PoolDraft::pool).toList());
    }

    /**
     * Adds pools for the shown addresses that no pool allows, or that namespaces share. Each admits only the namespaces that use
     * its addresses today, so that no other can join them. They assign nothing automatically.
     */
    private void addPoolsForShownAddresses() {
        record Group(List<String> namespaces, Optional<PoolDraft> origin) {}
        List<Pool> assigning = assigning();
        Map<Pool, PoolDraft> drafts = new LinkedHashMap<>();
        pools.forEach(draft -> drafts.put(draft.pool(), draft));
        Map<Group, List<String>> groups = new LinkedHashMap<>();
        users.forEach((ip, sharing) -> {
            boolean needsPool = spansNamespaces(sharing)
                    || sharing.stream()
                            .map(service -> service.request(assigning))
                            .anyMatch(request -> request.pool().isEmpty() && !isOffered(ip, request, assigning));
            if (needsPool && unusable(ip).isEmpty()) {
                Optional<PoolDraft> origin = drafts.entrySet().stream()
                        .filter(each -> each.getKey().contains(ip))
                        .map(Map.Entry::getValue)
                        .findFirst();
                groups.computeIfAbsent(new Group(namespacesOf(sharing), origin), _ -> new ArrayList<>())
                        .add(ip.cidr());
            }
        });
        // A pool that lists the same single address is not narrower, so the priority decides.
        int highest = pools.stream().mapToInt(pool -> pool.priority).max().orElse(0);
        groups.forEach((group, addresses) -> {
            boolean shared = group.namespaces().size() > 1;
            for (int from = 0; from < addresses.size(); from += PoolDraft.MOST_ENTRIES) {
                PoolDraft pool = new PoolDraft(
                        unusedName((shared ? "shared-" : "kept-")
                                + group.namespaces().getFirst()),
                        addresses.subList(from, Math.min(addresses.size(), from + PoolDraft.MOST_ENTRIES)));
                pool.autoAssign = false;
                pool.serviceNamespaces = group.namespaces();
                pool.shareAcrossNamespaces = shared;
                pool.priority = shared ? highest + 1 : 0;
                group.origin().ifPresent(origin -> pool.template.putAll(origin.template));
                pools.add(pool);
            }
        });
    }

    private Optional<String> obstacle(Service service, Address ip, List<Pool> assigning) {
        AllocationRequest request = service.request(assigning);
        List<Service> sharing = users.getOrDefault(ip, List.of());
        Optional<String> unusable = unusable(ip);
        Optional<String> other = request.wished().stream()
                .filter(text -> Address.allValid(List.of(text)).stream()
                        .allMatch(wish -> wish.family() == ip.family() && !wish.equals(ip)))
                .findFirst();
        if (unusable.isPresent()) {
            return Optional.of(unusable.get() + ": give the Service another one");
        } else if (service.resource().spec().has("ipFamilies")
                && !request.families().contains(ip.family())) {
            return Optional.of(
                    "its ipFamilies do not include " + ip.family() + ": make it dual-stack, or stop requesting " + ip);
        } else if (service.resource().spec().path("ipFamilyPolicy").asText().equals("RequireDualStack")
                && service.shown().size() < request.families().size()) {
            return Optional.of("it requires two IP families, but shows one: set ipFamilyPolicy to PreferDualStack");
        } else if (other.isPresent()) {
            return Optional.of("it requests " + other.get() + ": set the annotation " + ServiceAnnotations.ADDRESSES
                    + " to " + ip);
        } else if (assigning.stream()
                .filter(pool -> !spansNamespaces(sharing) || pool.access().sharesAcrossNamespaces())
                .noneMatch(pool -> pool.offers(ip, request))) {
            return Optional.of("it requests the pool " + request.pool().orElseThrow() + ", which does not offer it "
                    + ip + ": remove that annotation, and import again");
        }
        return sharing.stream()
                .takeWhile(older -> !older.equals(service))
                .flatMap(
                        older -> service
                                .sharingConflict(older)
                                .map(advice -> "it shares " + ip + " with " + older + ": " + advice)
                                .stream())
                .findFirst();
    }

    private static boolean isOffered(Address ip, AllocationRequest request, List<Pool> assigning) {
        return assigning.stream().anyMatch(pool -> pool.offers(ip, request));
    }

    /** Why no pool can assign the address. */
    private Optional<String> unusable(Address ip) {
        if (nodeAddresses.contains(ip)) {
            return Optional.of(ip + " is the address of a node");
        }
        return AddressRange.isServable(ip) ? Optional.empty() : Optional.of(ip + " is not a valid host address");
    }

    private void rename(PoolDraft pool) {
        String former = pool.name;
        pool.name = unusedName(former);
        notes.add("pool " + former + ": it is named " + pool.name
                + ", because a name has no dots and at most 63 characters");
    }

    private String unusedName(String given) {
        String wanted = given.substring(0, Math.min(given.length(), LONGEST_STEM))
                .replace('.', '-')
                .replaceFirst("-+$", "");
        List<String> taken = pools.stream().map(pool -> pool.name).toList();
        return Stream.iterate(1, number -> number + 1)
                .map(number -> number == 1 ? wanted : wanted + "-" + number)
                .filter(name -> !taken.contains(name))
                .findFirst()
                .orElseThrow();
    }

    private static boolean spansNamespaces(List<Service> services) {
        return namespacesOf(services).size() > 1;
    }

    private static List<String> namespacesOf(List<Service> services) {
        return services.stream().map(Service::namespace).distinct().sorted().toList();
    }
}
