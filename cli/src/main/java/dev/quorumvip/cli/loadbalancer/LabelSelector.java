package dev.quorumvip.cli.loadbalancer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A Kubernetes label selector. Each entry of {@code matchLabels} is a requirement with {@code In} and one value. */
record LabelSelector(List<Requirement> requirements) {
    record Requirement(String key, String operator, List<String> values) {
        boolean isEquality() {
            return operator.equals("In") && values.size() == 1;
        }

        boolean matches(Map<String, String> labels) {
            boolean listed = labels.containsKey(key) && values.contains(labels.get(key));
            return switch (operator) {
                case "In" -> listed;
                case "NotIn" -> !listed;
                case "Exists" -> labels.containsKey(key);
                default -> !labels.containsKey(key);
            };
        }
    }

    static List<LabelSelector> listOf(JsonNode selectors) {
        return selectors.valueStream().map(LabelSelector::of).toList();
    }

    private static LabelSelector of(JsonNode selector) {
        List<Requirement> requirements = new ArrayList<>();
        Resource.textMap(selector.path("matchLabels"))
                .forEach((key, value) -> requirements.add(new Requirement(key, "In", List.of(value))));
        for (JsonNode each : selector.path("matchExpressions")) {
            requirements.add(new Requirement(
                    each.path("key").asText(), each.path("operator").asText(), Resource.texts(each.path("values"))));
        }
        return new LabelSelector(requirements);
    }

    /** One selector that matches whatever any of these matches, if there is such a selector. No selectors match everything. */
    static Optional<LabelSelector> union(List<LabelSelector> selectors) {
        if (selectors.isEmpty() || selectors.stream().anyMatch(each -> each.requirements.isEmpty())) {
            return Optional.of(new LabelSelector(List.of()));
        }
        if (selectors.stream().distinct().count() == 1) {
            return Optional.of(selectors.getFirst());
        }
        List<Requirement> all =
                selectors.stream().flatMap(each -> each.requirements.stream()).toList();
        String key = all.getFirst().key;
        if (all.size() > selectors.size()
                || !all.stream().allMatch(each -> each.key.equals(key) && each.operator.equals("In"))) {
            return Optional.empty();
        }
        List<String> values =
                all.stream().flatMap(each -> each.values.stream()).distinct().toList();
        return Optional.of(new LabelSelector(List.of(new Requirement(key, "In", values))));
    }

    boolean matches(Map<String, String> labels) {
        return requirements.stream().allMatch(each -> each.matches(labels));
    }

    /** The labels that must be present, if the selector requires nothing else. */
    Optional<Map<String, String>> asLabels() {
        Map<String, String> labels = new TreeMap<>();
        requirements.stream()
                .filter(Requirement::isEquality)
                .forEach(each -> labels.put(each.key, each.values.getFirst()));
        return labels.size() == requirements.size() ? Optional.of(labels) : Optional.empty();
    }
}
