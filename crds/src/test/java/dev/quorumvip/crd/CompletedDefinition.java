package dev.quorumvip.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The definition as it is installed: what the generator makes of the Java types, and what it has no annotations for.
 *
 * <ul>
 *   <li>Kinds of lists: those in {@link #KEYS} are merged by a key, all others are one value.
 *   <li>Conditions as those of Kubernetes itself; their Java type has no annotations.
 *   <li>Each rule once: an annotation on a record's component is on its field and on its accessor, and the generator
 *       takes both.
 *   <li>Columns in the order of {@link Words#columns}; the generator sorts them by path.
 *   <li>No {@code priority: 0}. The API server drops it, so a second field manager would get a conflict.
 *   <li>The label by which the policy in {@code deploy/install.yaml} recognizes it.
 *   <li>A VirtualIP's status before an operator has written one, as in the Gateway API.
 *   <li>The schemas of a pool's template, which are those of a VirtualIP's spec.
 *   <li>That there must be a spec, and what the whole is about.
 * </ul>
 */
final class CompletedDefinition {
    /** The key by which entries of a list are told apart, by the list's name. */
    private static final Map<String, String> KEYS =
            Map.of("healthChecks", "name", "nodes", "name", "conditions", "type");

    /**
     * What the generator cannot know of a kind.
     *
     * @param columns in their order
     * @param root the description of the whole; {@code spec}, {@code status} and {@code condition} those of its parts
     */
    private record Words(List<String> columns, String root, String spec, String status, String condition) {}

    private static final Map<String, Words> WORDS = Map.of(
            "VirtualIP",
            new Words(
                    List.of(
                            "ADDRESS",
                            "HOLDER",
                            "READY",
                            "QUORUM",
                            "LAST-FAILOVER",
                            "SURVIVES",
                            "AGE",
                            "INTERFACE",
                            "MAC",
                            "REASON",
                            "TRANSITIONS",
                            "ELIGIBLE",
                            "VOTERS",
                            "SPARES"),
                    "A virtual IP that is held by exactly one node of the cluster.",
                    "The desired state of the virtual IP.",
                    "The observed state of the virtual IP. Values that cannot currently be confirmed are omitted.",
                    "One aspect of the virtual IP's state."),
            "VirtualIPPool",
            new Words(
                    List.of("ADDRESSES", "AUTO-ASSIGN", "ASSIGNED", "FREE-IPV4", "FREE-IPV6", "AGE", "ACCEPTED"),
                    "A pool of addresses for Services of type LoadBalancer whose loadBalancerClass is quorumvip.io/vip.",
                    "The desired state of the pool.",
                    "The observed usage of the pool.",
                    "One aspect of the pool's state."));

    private static final String VIRTUAL_IPS = "virtualips.quorumvip.io-v1.yml";
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private static final String WITHOUT_OPERATOR = """
            conditions:
            - lastTransitionTime: "1970-01-01T00:00:00Z"
              message: "no operator has processed this resource yet. If that lasts, run: kubectl describe deployments,pods -A -l app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=operator"
              reason: Pending
              status: Unknown
              type: Ready
            """;

    private static final String HEADER =
            "# Generated from the Java types in crds/ (docs/adr/0019-the-virtualip-resource.md)."
                    + " Change those instead.\n";

    private CompletedDefinition() {}

    /** @param file the name of the generator's YAML file */
    static String of(String file) throws IOException {
        CustomResourceDefinition definition = generated(file);
        JSONSchemaProps template = spec(definition).getProperties().get("template");
        if (template != null) {
            JSONSchemaProps original = spec(generated(VIRTUAL_IPS));
            template.getProperties()
                    .replaceAll((name, own) -> own.getDescription() == null ? field(original, name) : own);
        }
        definition.getMetadata().setLabels(Map.of("app.kubernetes.io/name", "quorum-vip"));
        Words words =
                Objects.requireNonNull(WORDS.get(definition.getSpec().getNames().getKind()));
        definition.getSpec().getVersions().forEach(version -> complete(version, words));
        if (file.equals(VIRTUAL_IPS)) {
            JSONSchemaProps root =
                    definition.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema();
            field(root, "status").setDefault(YAML.unmarshal(WITHOUT_OPERATOR, JsonNode.class));
        }
        return HEADER + YAML.asYaml(definition).replaceFirst("^---\n", "");
    }

    private static CustomResourceDefinition generated(String file) throws IOException {
        return YAML.unmarshal(Files.readString(Path.of("target/crd-generated", file)), CustomResourceDefinition.class);
    }

    static JSONSchemaProps spec(CustomResourceDefinition definition) {
        return field(definition.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema(), "spec");
    }

    private static void complete(CustomResourceDefinitionVersion version, Words words) {
        List<CustomResourceColumnDefinition> columns = new ArrayList<>(version.getAdditionalPrinterColumns());
        columns.sort(Comparator.comparingInt(column -> place(column.getName(), words.columns())));
        columns.stream()
                .filter(column -> Objects.equals(column.getPriority(), 0))
                .forEach(column -> column.setPriority(null));
        version.setAdditionalPrinterColumns(columns);
        JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
        root.setRequired(List.of("spec"));
        root.setDescription(words.root());
        field(root, "spec").setDescription(words.spec());
        field(root, "status").setDescription(words.status());
        complete("", root);
        JSONSchemaProps condition =
                field(field(root, "status"), "conditions").getItems().getSchema();
        condition.setDescription(words.condition());
        condition(condition);
    }

    private static int place(String column, List<String> columns) {
        int place = columns.indexOf(column);
        if (place < 0) {
            throw new IllegalStateException("the column " + column + " has no place in " + columns);
        }
        return place;
    }

    private static void complete(String name, JSONSchemaProps schema) {
        schema.setXKubernetesValidations(
                schema.getXKubernetesValidations().stream().distinct().toList());
        if (schema.getItems() != null) {
            String key = KEYS.get(name);
            schema.setXKubernetesListType(key == null ? "atomic" : "map");
            schema.setXKubernetesListMapKeys(key == null ? List.of() : List.of(key));
            complete("", schema.getItems().getSchema());
        }
        if (schema.getProperties() != null) {
            schema.getProperties().forEach(CompletedDefinition::complete);
        }
    }

    /** As of metav1.Condition, types.go in apimachinery. */
    private static void condition(JSONSchemaProps schema) {
        schema.setRequired(List.of("lastTransitionTime", "message", "reason", "status", "type"));
        field(schema, "lastTransitionTime").setFormat("date-time");
        field(schema, "message").setMaxLength(32_768L);
        field(schema, "observedGeneration").setMinimum(0.0);
        field(schema, "status").setEnum(List.of(text("True"), text("False"), text("Unknown")));
        field(schema, "type").setMaxLength(316L);
        JSONSchemaProps reason = field(schema, "reason");
        reason.setMinLength(1L);
        reason.setMaxLength(1_024L);
        reason.setPattern("^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$");
    }

    private static JSONSchemaProps field(JSONSchemaProps schema, String name) {
        return Objects.requireNonNull(schema.getProperties().get(name), name);
    }

    private static JsonNode text(String value) {
        return JsonNodeFactory.instance.textNode(value);
    }
}
