package dev.quorumvip.operator.vip;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether two definitions mean the same. Agents return a definition in their own form: {@code 1s} for {@code
 * 1000ms}, the shortest form of an address, and with defaults. If equal ones are taken for different, the operator only
 * sends the definition again, which changes nothing.
 */
final class SpecComparison {
    /** The only field whose default the operator does not know. It depends on the interval. */
    private static final String TIMEOUT = "timeout";

    private SpecComparison() {}

    /** Ignores the owner's kind, which is not part of the resource's spec. */
    static boolean isSame(VipSpec wanted, VipSpec told) {
        return isSame(withoutKind(wanted), withoutKind(told));
    }

    private static JsonNode withoutKind(VipSpec spec) {
        ObjectNode json = (ObjectNode) Json.tree(spec);
        if (spec.addressInterfaces() != null) {
            ObjectNode canonical = json.putObject("addressInterfaces");
            spec.addressInterfaces().forEach((address, name) -> canonical.put(ip(address), name));
        }
        return json.without(VipSpecs.OWNER_KIND);
    }

    private static String ip(String address) {
        try {
            return IpText.of(IpText.parse(address.replaceFirst("/.*", "")));
        } catch (IllegalArgumentException e) {
            return address;
        }
    }

    private static boolean isSame(JsonNode wanted, JsonNode told) {
        if (isSet(wanted) && isSet(told)) {
            return (wanted.isContainerNode() && told.isContainerNode())
                    ? sameWithin(wanted, told)
                    : text(wanted).equals(text(told));
        }
        return isSet(wanted) == isSet(told);
    }

    private static boolean sameWithin(JsonNode wanted, JsonNode told) {
        if (wanted.isArray()) {
            return wanted.size() == told.size()
                    && IntStream.range(0, wanted.size()).allMatch(i -> isSame(wanted.path(i), told.path(i)));
        }
        Set<String> fields = new TreeSet<>();
        wanted.fieldNames().forEachRemaining(fields::add);
        told.fieldNames().forEachRemaining(fields::add);
        return fields.stream()
                .filter(field -> !field.equals(TIMEOUT) || wanted.has(TIMEOUT))
                .allMatch(field -> isSame(wanted.path(field), told.path(field)));
    }

    /** Whether the value differs from a missing one. False means the same as missing. */
    static boolean isSet(JsonNode value) {
        boolean nothing = value.isMissingNode() || value.isNull() || (value.isContainerNode() && value.isEmpty());
        return !nothing && !(value.isBoolean() && !value.booleanValue());
    }

    private static String text(JsonNode value) {
        String text = value.asText();
        Optional<Long> millis = millis(text);
        return millis.isPresent() ? millis.get() + "ms" : address(text);
    }

    /** A duration such as {@code 1.5s} in milliseconds; empty if the text is missing or something else. */
    static Optional<Long> millis(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(DurationText::parse).map(Duration::toMillis);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String address(String text) {
        try {
            return Cidr.parse(text).toString();
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
