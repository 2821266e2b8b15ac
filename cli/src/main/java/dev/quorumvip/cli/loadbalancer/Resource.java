package dev.quorumvip.cli.loadbalancer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.cli.command.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.LoaderOptions;

/** A Kubernetes resource, as {@code kubectl get -o yaml} prints it or as a manifest declares it. */
record Resource(JsonNode json) {
    /** 10,000 Services take about 15 MiB. */
    static final int MOST_MEBIBYTES = 64;

    private static final int MOST_BYTES = MOST_MEBIBYTES << 20;

    /** Reads all documents, and the items of lists. */
    static List<Resource> read(InputStream in) throws IOException {
        byte[] content = in.readNBytes(MOST_BYTES + 1);
        if (content.length > MOST_BYTES) {
            throw new IOException("is larger than " + MOST_MEBIBYTES + " MiB: list fewer resources");
        }
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MOST_BYTES);
        YAMLMapper yaml =
                new YAMLMapper(YAMLFactory.builder().loaderOptions(options).build());
        List<Resource> resources = new ArrayList<>();
        try (MappingIterator<JsonNode> documents =
                yaml.readerFor(JsonNode.class).readValues(SavedText.decode(content))) {
            while (documents.hasNextValue()) {
                JsonNode document = documents.nextValue();
                for (JsonNode item : document.has("items") ? document.path("items") : List.of(document)) {
                    if (item.has("kind")) {
                        resources.add(new Resource(item));
                    } else if (item.isContainerNode() || !item.asText("").isEmpty()) {
                        throw new IOException("is not the output of 'kubectl get -o yaml': a resource has no 'kind'");
                    }
                }
            }
        } catch (JsonProcessingException e) {
            throw new IOException(
                    "line " + e.getLocation().getLineNr() + " is not valid YAML: "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    e);
        }
        return resources;
    }

    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    static Map<String, String> textMap(JsonNode object) {
        Map<String, String> map = new TreeMap<>();
        object.properties()
                .forEach(field -> map.put(field.getKey(), field.getValue().asText()));
        return map;
    }

    String kind() {
        return json.path("kind").asText();
    }

    boolean is(String kind) {
        return kind().equals(kind);
    }

    String name() {
        return json.at("/metadata/name").asText();
    }

    Map<String, String> labels() {
        return textMap(json.at("/metadata/labels"));
    }

    JsonNode spec() {
        return json.path("spec");
    }

    /** An error that names this resource and one of its fields. */
    CommandFailedException invalid(String field, IllegalArgumentException cause) {
        return CommandFailedException.usage(this + ": " + field + ": " + cause.getMessage());
    }

    @Override
    public String toString() {
        return kind() + " " + name();
    }
}
