package dev.quorumvip.e2e.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.packaging.FormerRelease;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The stored clusters, and the comparison with what their releases reported. */
final class Fixtures {
    private Fixtures() {}

    /** Every release must have a {@link Situation#CRASH}. */
    static List<StoredCluster> all() {
        return FormerRelease.all().stream()
                .flatMap(release ->
                        Stream.of(Situation.values()).map(situation -> new StoredCluster(release.version(), situation)))
                .filter(stored -> stored.situation() == Situation.CRASH || Files.exists(stored.archive()))
                .toList();
    }

    /** Fails unless {@code actual} has all values of {@code reported}. It may have fields that were added later. */
    static void assertHas(JsonNode actual, JsonNode reported) {
        assertThat(values(actual)).containsAllEntriesOf(values(reported));
    }

    private static Map<String, String> values(JsonNode json) {
        Map<String, String> values = new TreeMap<>();
        collect("", json, values);
        return values;
    }

    private static void collect(String path, JsonNode json, Map<String, String> values) {
        if (json.isObject()) {
            json.forEachEntry((name, value) -> collect(path + "/" + name, value, values));
        } else if (json.isArray()) {
            values.put(path, json.size() + " elements");
            for (int i = 0; i < json.size(); i++) {
                collect(path + "/" + i, json.get(i), values);
            }
        } else {
            values.put(path, json.toString());
        }
    }
}
