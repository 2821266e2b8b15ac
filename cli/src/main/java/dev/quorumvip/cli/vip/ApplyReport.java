package dev.quorumvip.cli.vip;

import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.cli.text.Secrets;
import dev.quorumvip.cli.text.TextTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What {@code quorumvip apply} did, or would do. This is also the form of {@code -o json}. */
record ApplyReport(boolean changed, boolean dryRun, List<Vip> vips, List<String> warnings) {
    /** @param result created, changed, unchanged, deleted or valid */
    record Vip(String name, String result, List<Field> fields) {
        static Vip of(String name, String result) {
            return new Vip(name, result, List.of());
        }

        static Vip changed(String name, List<String> fields, VipSpec before, VipSpec after) {
            Map<String, Object> former = Json.values(before);
            Map<String, Object> later = Json.values(after);
            return new Vip(
                    name,
                    "changed",
                    fields.stream()
                            .map(field -> new Field(field, shown(former.get(field)), shown(later.get(field))))
                            .toList());
        }
    }

    /** A value is null where the field is not set. */
    record Field(
            String name, @Nullable Object before, @Nullable Object after) {}

    static ApplyReport of(boolean dryRun, List<Vip> vips, List<String> warnings) {
        return new ApplyReport(
                vips.stream().anyMatch(vip -> !vip.result().equals("unchanged")), dryRun, vips, warnings);
    }

    static ApplyReport ofValid(Collection<String> names) {
        return new ApplyReport(
                false, false, names.stream().map(name -> Vip.of(name, "valid")).toList(), List.of());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Vip vip : vips) {
            List<String> names = vip.fields().stream().map(Field::name).toList();
            lines.add(vip.name() + " " + vip.result()
                    + (names.isEmpty() ? "" : ": " + String.join(", ", names))
                    + (dryRun && !vip.result().equals("unchanged") ? " (dry run)" : ""));
            if (dryRun) {
                vip.fields()
                        .forEach(field -> lines.add(
                                "  " + field.name() + ": " + text(field.before()) + " -> " + text(field.after())));
            }
        }
        warnings.forEach(warning -> lines.add("WARNING: " + warning));
        return lines.stream().map(TextTable::clean).toList();
    }

    /** The output may end up in the log of a pipeline. */
    private static @Nullable Object shown(@Nullable Object value) {
        return new Secrets().inJson(value);
    }

    private static String text(@Nullable Object value) {
        return value == null ? "(not set)" : json(value);
    }

    static String json(Object value) {
        return new String(Json.bytes(value), StandardCharsets.UTF_8);
    }
}
