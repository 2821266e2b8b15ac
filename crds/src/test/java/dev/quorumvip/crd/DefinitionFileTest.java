package dev.quorumvip.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefinitionFileTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    @ParameterizedTest
    @ValueSource(strings = {"virtualips.quorumvip.io-v1.yml", "virtualippools.quorumvip.io-v1.yml"})
    void theChartsDefinitionMatchesTheJavaTypes(String name) throws IOException {
        String wanted = CompletedDefinition.of(name);
        Files.writeString(Path.of("target", name), wanted);

        assertThat(Path.of("../charts/quorum-vip/crds", name))
                .as("the definition in the chart is not what the Java types say. If the types are right, run in the"
                        + " project's directory:  mkdir -p charts/quorum-vip/crds; cp crds/target/" + name
                        + " charts/quorum-vip/crds/")
                .exists()
                .hasContent(wanted);
    }

    /**
     * A template's fields must match those of a VirtualIP, except that one health check is reserved for the Service.
     */
    @Test
    void aPoolsTemplateHasTheFieldsOfAVirtualIp() throws IOException {
        Map<String, JSONSchemaProps> spec = spec("virtualips.quorumvip.io-v1.yml");
        Map<String, JSONSchemaProps> template = Objects.requireNonNull(
                        spec("virtualippools.quorumvip.io-v1.yml").get("template"))
                .getProperties();

        Set<String> others = new TreeSet<>(spec.keySet());
        others.removeAll(template.keySet());
        assertThat(others).containsExactly("addressInterfaces", "addresses", "egress", "paused", "ports");
        assertThat(template).allSatisfy((name, schema) -> {
            JSONSchemaProps original = Objects.requireNonNull(spec.get(name));
            if (name.equals("healthChecks")) {
                assertThat(schema.getItems()).isEqualTo(original.getItems());
            } else {
                assertThat(schema).isEqualTo(original);
            }
        });
    }

    private static Map<String, JSONSchemaProps> spec(String file) throws IOException {
        String yaml = Files.readString(Path.of("../charts/quorum-vip/crds", file));
        return CompletedDefinition.spec(YAML.unmarshal(yaml, CustomResourceDefinition.class))
                .getProperties();
    }
}
