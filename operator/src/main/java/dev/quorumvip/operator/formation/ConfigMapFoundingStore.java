package dev.quorumvip.operator.formation;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.operator.quorum.Roster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records the founding in a ConfigMap, whose founders change only after its cluster is lost. The ConfigMap also
 * shows the current voters, and its annotations request a {@link Recovery}.
 *
 * @param namespace where the ConfigMap is
 */
public record ConfigMapFoundingStore(KubernetesClient client, String namespace) implements FoundingRecordStore {
    private static final String FOUNDERS = "founders";
    private static final String CLUSTER = "clusterId";
    private static final String MEMBERS = "memberAddresses";

    @Override
    public Optional<Founding> read() {
        return get().map(ConfigMapFoundingStore::founding);
    }

    @Override
    public boolean decide(Founding founding) {
        try {
            // Created, and not applied: of two operators one is refused.
            client.resource(configMap(founding)).create();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public boolean replace(Founding lost, Founding founding) {
        Optional<ConfigMap> there = get().filter(map -> founding(map).equals(lost));
        there.ifPresent(map -> {
            Map<String, @Nullable String> data = new HashMap<>();
            map.getData().keySet().forEach(key -> data.put(key, null));
            data.put(FOUNDERS, String.join(",", founding.founders()));
            // With the version, the API server refuses the second of two operators.
            merge(Map.of("metadata", Map.of("resourceVersion", map.getMetadata().getResourceVersion()), "data", data));
        });
        return there.isPresent();
    }

    @Override
    public void remember(Founding founding) {
        if (read().isEmpty()) {
            decide(founding);
        } else {
            map().edit(map -> {
                map.getData().put(CLUSTER, founding.clusterId().orElseThrow());
                return map;
            });
        }
    }

    /**
     * Shows who votes; an empty roster removes that.
     *
     * @param members the members' cluster addresses. If they are not known, the last known ones stay
     */
    public void publish(Optional<Roster> roster, List<String> members) {
        Map<String, @Nullable String> data = new HashMap<>();
        if (!members.isEmpty()) {
            data.put(MEMBERS, String.join(",", members));
        }
        data.put("voters", roster.map(r -> String.join(",", r.voters())).orElse(null));
        data.put("spares", roster.map(r -> String.join(",", r.spares())).orElse(null));
        data.put(
                "drained",
                roster.filter(r -> !r.drained().isEmpty())
                        .map(r -> String.join(",", r.drained()))
                        .orElse(null));
        data.put(
                "survivesFailures",
                roster.map(r -> String.valueOf(r.tolerance().failures())).orElse(null));
        data.put(
                "votersChanging",
                roster.filter(r -> r.tolerance().changing()).map(r -> "true").orElse(null));
        merge(Map.of("data", data));
    }

    /** The ConfigMap as the API server has it now. */
    Optional<ConfigMap> get() {
        return Optional.ofNullable(map().get());
    }

    /** Sets an annotation. */
    void annotate(String name, String value) {
        merge(Map.of("metadata", Map.of("annotations", Map.of(name, value))));
    }

    /** Removes annotations and records the cluster, in one write. */
    void conclude(List<String> annotations, Optional<String> cluster) {
        Map<String, @Nullable String> removed = new HashMap<>();
        annotations.forEach(name -> removed.put(name, null));
        merge(Map.of(
                "metadata", Map.of("annotations", removed),
                "data", cluster.map(id -> Map.of(CLUSTER, id)).orElse(Map.of())));
    }

    /** RFC 7386: null removes a key. The client's own mapper would leave nulls out. */
    private void merge(Map<String, Object> patch) {
        map().patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        new ObjectMapper().valueToTree(patch).toString());
    }

    private Resource<ConfigMap> map() {
        return client.configMaps().inNamespace(namespace).withName(NAME);
    }

    private ConfigMap configMap(Founding founding) {
        ConfigMapBuilder map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withNamespace(namespace)
                .addToLabels("app.kubernetes.io/name", "quorum-vip")
                .addToAnnotations(
                        "quorumvip.io/about",
                        "Records which agents founded the quorum-vip cluster. Delete this ConfigMap only if that "
                                + "cluster has been permanently removed from all nodes.")
                .endMetadata()
                .addToData(FOUNDERS, String.join(",", founding.founders()));
        founding.clusterId().ifPresent(id -> map.addToData(CLUSTER, id));
        return map.build();
    }

    static Founding founding(ConfigMap map) {
        Map<String, String> data = map.getData();
        return new Founding(
                split(data.getOrDefault(FOUNDERS, "")),
                Optional.ofNullable(data.get(CLUSTER)).filter(id -> !id.isEmpty()),
                split(data.getOrDefault(MEMBERS, "")));
    }

    private static List<String> split(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
