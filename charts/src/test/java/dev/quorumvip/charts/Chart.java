package dev.quorumvip.charts;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The chart of this repository. */
final class Chart {
    static final Path DIRECTORY = Path.of("quorum-vip").toAbsolutePath();
    static final String RELEASE = "quorum-vip";
    static final String NAMESPACE = "quorum-vip";

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    /** Of this process alone: others test the chart at the same time. */
    private static final Path COPIES =
            Path.of("target", "charts-" + ProcessHandle.current().pid()).toAbsolutePath();

    private static final Path COPY = copyWithoutCluster();
    private static final Map<List<String>, Rendered> RENDERED = new ConcurrentHashMap<>();

    private Chart() {}

    static Helm helm() {
        return new Helm(DIRECTORY);
    }

    /**
     * The chart as {@code helm template} takes it: without a cluster the Helm of this library takes Kubernetes to be 1.20, and
     * looks objects up all the same, where the program has them be missing.
     */
    private static Path copyWithoutCluster() {
        return copyTo(COPIES.resolve("without-cluster"));
    }

    private static Path copyTo(Path copy) {
        try (Stream<Path> files = Files.walk(DIRECTORY)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(DIRECTORY.relativize(file));
                Files.createDirectories(target.getParent());
                String text = Files.readString(file);
                Files.writeString(
                        target,
                        text.replaceAll("(?m)^kubeVersion:.*$", "")
                                .replaceAll("lookup \"v1\" \"\\w+\" [^ ]+ [^ )]+", "dict"));
            }
            return copy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * What Helm makes of these values, without a cluster. It takes a second: for the same values again it is what it was.
     *
     * @param values {@code name=value}, as of {@code --set}
     * @throws RuntimeException with Helm's own words if it refuses
     */
    static Rendered render(String... values) {
        return RENDERED.computeIfAbsent(List.of(values), unused -> renderAnew(values));
    }

    /** The same, with secrets of its own. */
    static Rendered renderAnew(String... values) {
        // The CRDs take most of the time to parse, and have their own tests.
        return render(
                COPY,
                Stream.concat(Stream.of("renderCrds=false"), Stream.of(values)).toArray(String[]::new));
    }

    /** All that {@code helm template} prints with the default values. */
    static String template() {
        return render(COPY).yaml();
    }

    /** What Helm makes of these values in place of the chart's own, as with {@code helm upgrade --reuse-values}. */
    static Rendered renderReusing(Path values) throws IOException {
        Path chart = copyTo(COPIES.resolve("reusing"));
        Files.copy(values, chart.resolve("values.yaml"), StandardCopyOption.REPLACE_EXISTING);
        return render(chart);
    }

    /** What Helm makes of this values file. */
    static Rendered renderWith(Path values) {
        return new Rendered(new Helm(COPY)
                .template()
                .withName(RELEASE)
                .withNamespace(NAMESPACE)
                .withValuesFile(values)
                .call());
    }

    /** What Helm makes of a chart of somebody else's that depends on this one, if {@code quorum-vip.enabled}. */
    static Rendered renderAsDependency(String... values) throws IOException {
        Path parent = COPIES.resolve("that-depends");
        copyTo(parent.resolve("charts/quorum-vip"));
        Files.writeString(parent.resolve("Chart.yaml"), """
                apiVersion: v2
                name: platform
                version: 1.0.0
                dependencies:
                  - {name: quorum-vip, version: "*", condition: quorum-vip.enabled}
                """);
        return render(parent, values);
    }

    private static Rendered render(Path chart, String... values) {
        TemplateCommand command = new Helm(chart).template().withName(RELEASE).withNamespace(NAMESPACE);
        for (String value : values) {
            int equals = value.indexOf('=');
            command.set(value.substring(0, equals), value.substring(equals + 1));
        }
        // Nothing at all is null.
        return new Rendered(Objects.requireNonNullElse(command.call(), ""));
    }

    /** @param yaml all objects, as Helm prints them */
    record Rendered(String yaml) {
        List<HasMetadata> objects() {
            return Arrays.stream(yaml.split("(?m)^---$"))
                    .filter(document -> document.contains("apiVersion:"))
                    .map(document -> YAML.<HasMetadata>unmarshal(document))
                    .toList();
        }

        /** The objects of a kind. */
        <T extends HasMetadata> List<T> all(Class<T> type) {
            return objects().stream().filter(type::isInstance).map(type::cast).toList();
        }

        <T extends HasMetadata> T only(Class<T> type) {
            List<T> all = all(type);
            if (all.size() != 1) {
                throw new AssertionError(all.size() + " objects of " + type.getSimpleName() + " in\n" + yaml);
            }
            return all.getFirst();
        }

        /** The one of that name. */
        <T extends HasMetadata> T named(Class<T> type, String name) {
            return all(type).stream()
                    .filter(object -> object.getMetadata().getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no " + type.getSimpleName() + " " + name + " in\n" + yaml));
        }

        /** The custom resource of that kind and name. */
        GenericKubernetesResource custom(String kind, String name) {
            return all(GenericKubernetesResource.class).stream()
                    .filter(object -> object.getKind().equals(kind)
                            && object.getMetadata().getName().equals(name))
                    .findFirst()
                    .orElseThrow();
        }

        /** Of any object that has labels: what all of this release have. */
        static Map<String, String> labels(HasMetadata object) {
            return object.getMetadata().getLabels();
        }
    }
}
