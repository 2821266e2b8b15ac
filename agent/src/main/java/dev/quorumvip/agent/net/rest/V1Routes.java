package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipList;
import java.util.Set;
import java.util.SortedMap;

/** The routes under {@code /v1}, except for events. */
record V1Routes(ControlPlane plane, VipRequestValidator validator, SharedReads shared) {
    /** A Kubernetes node has some thirty labels. Each has at most 380 bytes. */
    private static final int MOST_LABELS = 128;

    void addTo(Router router) {
        shared.addTo(router, "/v1/status", plane::status);
        shared.addTo(router, "/v1/vips", () -> new VipList(plane.vips()));
        router.add("GET", "/v1/vips/{name}", this::vip)
                .add("PUT", "/v1/vips/{name}", this::putVip)
                .add("DELETE", "/v1/vips/{name}", change(this::deleteVip))
                .add("POST", "/v1/vips/{name}/move", change(this::moveVip))
                .add("POST", "/v1/apply", this::apply)
                .add("POST", "/v1/rebalance", change(this::rebalance))
                .add("GET", "/v1/health", request -> Response.json(200, plane.health()))
                .add("GET", "/v1/subnets", request -> Response.json(200, plane.subnets()))
                .add("GET", "/v1/members", request -> Response.json(200, new MemberList(plane.members())))
                .add("GET", "/v1/members/{id}", this::member)
                .add("POST", "/v1/members/{id}/drain", change(request -> plane.drainMember(id(request), true)))
                .add("POST", "/v1/members/{id}/undrain", change(request -> plane.drainMember(id(request), false)))
                .add(
                        "PUT",
                        "/v1/members/{id}/labels",
                        change(request -> plane.labelMember(id(request), labels(request.body()))))
                .add("DELETE", "/v1/members/{id}", change(request -> plane.removeMember(id(request))))
                .add("GET", "/v1/cluster", request -> Response.json(200, plane.standing()))
                .add("POST", "/v1/cluster", change(request -> plane.instruct(ClusterBody.read(request.body()))));
    }

    private interface Change {
        void make(Request request) throws ControlPlaneException;
    }

    /** The response only says that the change was accepted. */
    private static Handler change(Change change) {
        return request -> {
            change.make(request);
            return Response.json(202, Accepted.OK);
        };
    }

    private Response vip(Request request) throws ControlPlaneException {
        String name = request.parameter("name");
        return Response.json(200, plane.vip(name).orElseThrow(() -> new UnknownNameException("virtual IP", name)));
    }

    private Response putVip(Request request) throws ControlPlaneException {
        String name = request.parameter("name");
        boolean takeOver = QueryFields.read(request.query(), Set.of("takeOver")).flag("takeOver", false);
        VipDefinition definition = validator.definition(name, request.body());
        return Response.json(202, Accepted.with(plane.putVip(name, definition, takeOver)));
    }

    private Response apply(Request request) throws ControlPlaneException {
        ApplyBody asked = ApplyBody.read(request.body(), plane.nodeAddresses());
        return Response.json(asked.dryRun() ? 200 : 202, Accepted.with(plane.apply(asked.changes(), asked.dryRun())));
    }

    private void deleteVip(Request request) throws ControlPlaneException {
        String name = request.parameter("name");
        if (!plane.deleteVip(name, DeleteClaim.read(request.query()))) {
            throw new UnknownNameException("virtual IP", name);
        }
    }

    private void moveVip(Request request) throws ControlPlaneException {
        String to = JsonBody.readText(request.body(), "to");
        plane.moveVip(request.parameter("name"), to);
    }

    private void rebalance(Request request) throws ControlPlaneException {
        RebalanceBody asked = RebalanceBody.read(request.body());
        plane.rebalance(asked.policy(), asked.together());
    }

    private Response member(Request request) throws ControlPlaneException {
        return Response.json(200, MemberLookup.find(plane.members(), id(request)));
    }

    /** Reads the body of {@code PUT /v1/members/{id}/labels}, {@link dev.quorumvip.api.LabelsRequest}. */
    static SortedMap<String, String> labels(byte[] body) throws InvalidRequestException {
        JsonBody object = JsonBody.read(body, "labels");
        if (!object.fields().has("labels")) {
            object.fields().problem("labels", ProblemReason.MISSING_FIELD, "'labels' is missing");
        }
        SortedMap<String, String> labels = object.fields().labels("labels", MOST_LABELS);
        object.check();
        return labels;
    }

    /** A member's number or name. */
    private static String id(Request request) {
        return request.parameter("id");
    }
}
