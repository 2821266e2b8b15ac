package dev.quorumvip.cli.loadbalancer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Converts MetalLB's {@code IPAddressPool}s and their advertisements. The pools keep their names, which Services may request. */
final class MetalLb {
    private static final Set<String> BGP_KINDS = Set.of("BGPAdvertisement", "BGPPeer", "BFDProfile", "Community");

    private final Inventory inventory;
    private final List<String> notes = new ArrayList<>();
    private final NavigableSet<Integer> priorities = new TreeSet<>();

    private MetalLb(Inventory inventory) {
        this.inventory = inventory;
    }

    static Conversion convert(Inventory inventory) {
        return new MetalLb(inventory).convert();
    }

    private Conversion convert() {
        List<Resource> originals = inventory.ofKind("IPAddressPool");
        originals.forEach(pool -> priorities.add(priorityOf(pool)));
        List<PoolDraft> pools = originals.stream().map(this::pool).toList();
        for (Resource resource : inventory.resources()) {
            if (BGP_KINDS.contains(resource.kind())) {
                notes.add(resource + ": BGP is configured in a routing daemon on each node, such as BIRD or FRR");
            } else if (resource.is("AddressPool")
                    || resource.json().at("/data/config").asText().contains("address-pools")) {
                notes.add(resource + ": this format of MetalLB 0.12 is not read. Convert it to IPAddressPools first");
            }
        }
        return new Conversion(pools, notes);
    }

    private PoolDraft pool(Resource original) {
        JsonNode spec = original.spec();
        PoolDraft pool;
        try {
            pool = new PoolDraft(
                    original.name(),
                    Resource.texts(spec.path("addresses")).stream()
                            .map(PoolDraft::entry)
                            .toList());
        } catch (IllegalArgumentException e) {
            throw original.invalid("spec.addresses", e);
        }
        pool.autoAssign = spec.path("autoAssign").asBoolean(true);
        if (spec.path("avoidBuggyIPs").asBoolean()) {
            notes.add(original
                    + ": avoidBuggyIPs: only the ends of a CIDR are skipped. To skip other addresses that end in"
                    + " .0 or .255, list ranges");
        }
        // In MetalLB 1 comes first, and 0 last. Here the highest priority comes first.
        int priority = priorityOf(original);
        pool.priority = priority <= 0 ? 0 : priorities.tailSet(priority).size();
        selectNamespaces(original, pool);
        selectServices(original, pool);
        advertise(original, pool);
        return pool;
    }

    private static int priorityOf(Resource pool) {
        return pool.spec().at("/serviceAllocation/priority").asInt();
    }

    private void selectNamespaces(Resource original, PoolDraft pool) {
        Set<String> names = new TreeSet<>(Resource.texts(original.spec().at("/serviceAllocation/namespaces")));
        List<LabelSelector> selectors =
                LabelSelector.listOf(original.spec().at("/serviceAllocation/namespaceSelectors"));
        Optional<Map<String, String>> labels = LabelSelector.union(selectors).flatMap(LabelSelector::asLabels);
        if (labels.isEmpty()) {
            inventory.namespaces().forEach((name, own) -> {
                if (selectors.stream().anyMatch(selector -> selector.matches(own))) {
                    names.add(name);
                }
            });
            pool.autoAssign &= !names.isEmpty();
            notes.add(original + ": namespaceSelectors: a pool has one set of labels. "
                    + (names.isEmpty()
                            ? "No listed namespace matches, so autoAssign is off"
                            : "It lists the namespaces that match today"));
        } else if (labels.get().isEmpty() && !selectors.isEmpty()) {
            names.clear();
        }
        pool.serviceNamespaces = List.copyOf(names);
        pool.namespaceSelector = labels.orElse(Map.of());
    }

    private void selectServices(Resource original, PoolDraft pool) {
        LabelSelector.union(LabelSelector.listOf(original.spec().at("/serviceAllocation/serviceSelectors")))
                .flatMap(LabelSelector::asLabels)
                .ifPresentOrElse(labels -> pool.serviceSelector = labels, () -> {
                    pool.autoAssign = false;
                    notes.add(original
                            + ": serviceSelectors: a pool has one set of labels. autoAssign is off, so new Services"
                            + " must request this pool");
                });
    }

    private void advertise(Resource original, PoolDraft pool) {
        List<Resource> layer2 = advertisements("L2Advertisement", original);
        if (layer2.isEmpty()) {
            if (advertisements("BGPAdvertisement", original).isEmpty()) {
                notes.add(
                        original
                                + ": no listed advertisement selects it, but quorum-vip announces every address that it assigns");
            } else {
                pool.template.put("advertise", "Route");
                notes.add(
                        original
                                + ": it is advertised only by BGP. Its addresses are unreachable until a routing daemon exports them");
            }
            return;
        }
        if (layer2.stream().noneMatch(each -> each.spec().path("interfaces").isEmpty())) {
            Set<String> interfaces = new TreeSet<>();
            layer2.forEach(each -> interfaces.addAll(Resource.texts(each.spec().path("interfaces"))));
            if (interfaces.size() == 1) {
                pool.template.put("interface", interfaces.iterator().next());
            } else {
                pool.template.put("interfaceBySubnet", true);
                notes.add(original
                        + ": interfaces: each address is announced on one interface, the one that is in its subnet");
            }
        } else {
            notes.add(original + ": its addresses are announced only on the nodes' default interface. If they belong"
                    + " to another interface's subnet, set template.interfaceBySubnet");
        }
        if (layer2.stream().noneMatch(each -> each.spec().path("nodeSelectors").isEmpty())) {
            LabelSelector.union(layer2.stream()
                            .flatMap(each -> LabelSelector.listOf(each.spec().path("nodeSelectors")).stream())
                            .toList())
                    .ifPresentOrElse(
                            selector -> selectNodes(selector, pool),
                            () -> notes.add(original
                                    + ": nodeSelectors: a pool has one selector, so every node may announce its"
                                    + " addresses. Give the nodes a common label, and set template.nodeSelector"));
        }
        layer2.stream()
                .filter(each -> !each.spec().path("serviceSelectors").isEmpty())
                .forEach(
                        each -> notes.add(each + ": serviceSelectors: all Services of " + original + " are announced"));
    }

    private static void selectNodes(LabelSelector selector, PoolDraft pool) {
        if (selector.requirements().isEmpty()) {
            return;
        }
        selector.asLabels()
                .ifPresentOrElse(
                        labels -> pool.template.put("nodeSelector", labels),
                        () -> pool.template.put(
                                "nodeExpressions",
                                selector.requirements().stream()
                                        .map(MetalLb::expression)
                                        .toList()));
    }

    private static Map<String, Object> expression(LabelSelector.Requirement requirement) {
        Map<String, Object> expression = new LinkedHashMap<>();
        expression.put("key", requirement.key());
        expression.put("operator", requirement.operator());
        if (!requirement.values().isEmpty()) {
            expression.put("values", requirement.values());
        }
        return expression;
    }

    /** An advertisement that selects no pools applies to all. */
    private List<Resource> advertisements(String kind, Resource pool) {
        return inventory.ofKind(kind).stream()
                .filter(each -> {
                    List<String> names = Resource.texts(each.spec().path("ipAddressPools"));
                    List<LabelSelector> selectors =
                            LabelSelector.listOf(each.spec().path("ipAddressPoolSelectors"));
                    return (names.isEmpty() && selectors.isEmpty())
                            || names.contains(pool.name())
                            || selectors.stream().anyMatch(selector -> selector.matches(pool.labels()));
                })
                .toList();
    }
}
