package dev.quorumvip.agent.net.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.net.rest.Operation.Body;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.DqliteStatus;
import dev.quorumvip.api.DqliteVip;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes of dqlite-vip, in its format. It has a single VIP, which here is the one named {@value DqliteVip#NAME}. */
record DqliteRoutes(ControlPlane plane, VipRequestValidator validator, SharedReads shared) {
    private static final String VIP = "vip";

    /** An attempt fails only if another client's change succeeds meanwhile. */
    private static final int ATTEMPTS = 50;

    void addTo(Router router) {
        shared.addTo(
                router,
                new Operation(
                                "GET",
                                "/status",
                                "dqliteStatus",
                                "Get the members and the holder of the virtual IP named default (dqlite-vip format)")
                        .replies(200, DqliteStatus.class, "The status"),
                () -> DqliteStatus.of(plane.status()));
        router.add(
                new Operation("GET", "/vip", "dqliteVip", "Get the virtual IP named default (dqlite-vip format)")
                        .replies(200, DqliteVip.class, "The address, or an empty string"),
                this::get);
        router.add(
                new Operation(
                                "PUT",
                                "/vip",
                                "setDqliteVip",
                                "Set the virtual IP named default (dqlite-vip format). An empty string deletes the virtual IP")
                        .body(new Body(
                                DqliteVip.class,
                                true,
                                "As in dqlite-vip, field names are case-insensitive and unknown fields are ignored."
                                        + " The body {} deletes the virtual IP."))
                        .commits()
                        .errors(409),
                this::put);
        router.add(
                new Operation(
                                "DELETE",
                                "/vip",
                                "unsetDqliteVip",
                                "Delete the virtual IP named default, if it exists (dqlite-vip format)")
                        .commits()
                        .errors(409),
                this::delete);
    }

    private Response get(Request request) throws ControlPlaneException {
        return Response.json(
                200,
                plane.vip(DqliteVip.NAME)
                        .filter(vip -> !vip.beingDeleted())
                        .map(vip -> new DqliteVip(vip.addresses().getFirst()))
                        .orElse(DqliteVip.NONE));
    }

    private Response put(Request request) throws ControlPlaneException {
        request.preconditions().refuse();
        String vip = wanted(request.body());
        if (vip.isEmpty()) {
            return delete(request);
        }
        VipDefinition plain = validator.definition(VIP, vip);
        for (int attempt = 1; ; attempt++) {
            try {
                setAddress(plain);
                return Response.json(202, Accepted.OK);
            } catch (ConflictException e) {
                if (e.reason() != ProblemReason.PRECONDITION_FAILED || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Replaces the address that {@code GET /vip} shows. Other addresses and all settings stay. */
    private void setAddress(VipDefinition plain) throws ControlPlaneException {
        Optional<VipStatus> present = plane.vip(DqliteVip.NAME).filter(vip -> !vip.beingDeleted());
        VipDefinition wanted = plain;
        // With the owner copied, the change would pass for the owner's.
        if (present.isPresent() && present.get().spec().owner() == null) {
            VipAddress first = plain.addresses().getFirst();
            ObjectNode spec = (ObjectNode) Json.tree(present.get().spec());
            String former = IpText.of(
                    VipAddress.parse(present.get().addresses().getFirst()).ip());
            if (spec.get("addressInterfaces") instanceof ObjectNode interfaces && interfaces.has(former)) {
                interfaces.putIfAbsent(IpText.of(first.ip()), interfaces.remove(former));
            }
            ArrayNode addresses = spec.putArray("addresses").add(first.toString());
            present.get().addresses().stream()
                    .skip(1)
                    .filter(other -> !VipAddress.parse(other).ip().equals(first.ip()))
                    .forEach(addresses::add);
            wanted = validator.definition(DqliteVip.NAME, spec);
        }
        long revision = present.map(VipStatus::revision).orElse(0L);
        plane.putVip(DqliteVip.NAME, wanted, false, Optional.of(Command.ExpectVip.at(DqliteVip.NAME, revision)));
    }

    /**
     * The wanted address, or an empty text for none. As in dqlite-vip, other fields and capitals are ignored, and {@code {}}
     * means none. But a body with only other fields is rejected, because a typing error must not remove the VIP.
     */
    private static String wanted(byte[] body) throws InvalidRequestException {
        JsonNode tree = JsonBody.tree(body);
        if (!tree.isObject()) {
            throw JsonBody.malformed("the body must be a JSON object, such as {\"vip\":\"192.0.2.5/24\"}");
        }
        List<Map.Entry<String, JsonNode>> given = tree.properties().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(VIP))
                .toList();
        if (given.size() > 1) {
            throw new InvalidRequestException(VIP, ProblemReason.DUPLICATE_FIELD, "'" + VIP + "' is given twice");
        }
        if (given.isEmpty()) {
            if (tree.isEmpty()) {
                return "";
            }
            throw new InvalidRequestException(
                    VIP,
                    ProblemReason.MISSING_FIELD,
                    "'" + VIP
                            + "' is missing: send {\"vip\":\"192.0.2.5/24\"}, or {\"vip\":\"\"} to remove the virtual IP");
        }
        JsonNode vip = given.getFirst().getValue();
        if (!vip.isTextual() && !vip.isNull()) {
            throw new InvalidRequestException(VIP, ProblemReason.NOT_A_STRING, "'" + VIP + "' must be a string");
        }
        return vip.asText("");
    }

    /** As in dqlite-vip, this succeeds also if there is no VIP. */
    private Response delete(Request request) throws ControlPlaneException {
        request.preconditions().refuse();
        plane.deleteVip(DqliteVip.NAME, new DeleteClaim.Unowned(), Optional.empty());
        return Response.json(202, Accepted.OK);
    }
}
