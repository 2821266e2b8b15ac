package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorumvip.agent.model.definition.FieldProblem;
import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipName;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.api.ProblemReason;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The body of {@code POST /v1/apply}, {@link dev.quorumvip.api.ApplyRequest}. */
record ApplyBody(VipChangeSet changes, List<ExpectVip> conditions, boolean dryRun) {
    /** Reports all problems together. */
    static ApplyBody read(byte[] bytes, Set<InetAddress> nodeAddresses)
            throws InvalidRequestException, ClusterUnavailableException {
        JsonBody body = JsonBody.read(bytes, "set", "delete", "dryRun", "ifRevisions");
        VipRequestValidator validator = new VipRequestValidator(() -> nodeAddresses);
        SortedMap<String, VipDefinition> set = new TreeMap<>();
        for (Map.Entry<String, JsonNode> vip : field(
                        body, "set", JsonNode::isObject, "an object that maps names to definitions")
                .properties()) {
            try {
                set.put(vip.getKey(), validator.definition(vip.getKey(), vip.getValue()));
            } catch (InvalidRequestException e) {
                e.errors()
                        .forEach(error -> body.problems()
                                .add(new FieldProblem(
                                        ObjectFields.shown(vip.getKey()) + "." + error.field(),
                                        error.reason(),
                                        error.detail())));
            }
        }
        SortedSet<String> delete = new TreeSet<>();
        field(
                        body,
                        "delete",
                        list -> list.isArray() && list.valueStream().allMatch(JsonNode::isTextual),
                        "a list of names")
                .forEach(name -> delete.add(name.asText()));
        delete.stream()
                .filter(name -> set.containsKey(name))
                .forEach(name -> body.fields()
                        .problem(
                                "delete",
                                ProblemReason.INVALID_VALUE,
                                "'" + name + "' is listed under both 'set' and 'delete'"));
        boolean dryRun =
                field(body, "dryRun", JsonNode::isBoolean, "true or false").asBoolean();
        List<ExpectVip> conditions = field(
                        body,
                        "ifRevisions",
                        all -> all.isObject() && all.propertyStream().allMatch(ApplyBody::isCondition),
                        "an object that maps names of virtual IPs to revisions, or to 0")
                .propertyStream()
                .map(vip -> ExpectVip.at(vip.getKey(), vip.getValue().asLong()))
                .toList();
        body.check();
        if (set.isEmpty() && delete.isEmpty()) {
            throw new InvalidRequestException(
                    "set", ProblemReason.MISSING_FIELD, "there is nothing to apply: specify 'set' or 'delete'");
        }
        return new ApplyBody(new VipChangeSet(set, delete), conditions, dryRun);
    }

    private static boolean isCondition(Map.Entry<String, JsonNode> vip) {
        JsonNode revision = vip.getValue();
        return VipName.problemOf("name", vip.getKey()).isEmpty()
                && revision.isIntegralNumber()
                && revision.canConvertToLong()
                && revision.asLong() >= 0;
    }

    private static JsonNode field(JsonBody body, String name, Predicate<JsonNode> valid, String expected) {
        if (body.fields().has(name)) {
            JsonNode value = Objects.requireNonNull(body.fields().raw(name));
            if (valid.test(value)) {
                return value;
            }
            body.fields().problem(name, ProblemReason.INVALID_VALUE, "'" + name + "' must be " + expected);
        }
        return MissingNode.getInstance();
    }
}
