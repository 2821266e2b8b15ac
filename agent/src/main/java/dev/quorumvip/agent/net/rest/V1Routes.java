package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.VipStatus;
import java.util.Set;

/** The routes under {@code /v1}, except for events. */
record V1Routes(ControlPlane plane, VipRequestValidator validator, SharedReads shared) {

    void addTo(Router router) {
        shared.addTo(router, "/v1/status", plane::status);
        shared.addTo(router, "/v1/vips", plane::vips);
        router.add("GET", "/v1/vips/{name}", this::vip)
                .add("PUT", "/v1/vips/{name}", this::putVip)
                .add("DELETE", "/v1/vips/{name}", this::deleteVip)
                .add("POST", "/v1/vips/{name}/move", change(this::moveVip))
                .add("POST", "/v1/apply", this::apply)
                .add("POST", "/v1/rebalance", change(this::rebalance))
                .add("GET", "/v1/health", request -> Response.json(200, plane.health()))
                .add("GET", "/v1/subnets", request -> Response.json(200, plane.subnets()))
                .add("GET", "/v1/members", request -> Response.json(200, new MemberList(plane.members())))
                .add("GET", "/v1/members/{id}", this::member)
                .add("POST", "/v1/members/{id}/drain", change(request -> plane.drainMember(id(request), true)))
                .add("POST", "/v1/members/{id}/undrain", change(request -> plane.drainMember(id(request), false)))
                .add("PUT", "/v1/members/{id}/labels", change(this::labelMember))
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
            request.preconditions().refuse();
            change.make(request);
            return Response.json(202, Accepted.OK);
        };
    }

    private Response vip(Request request) throws ControlPlaneException {
        String name = request.parameter("name");
        VipStatus vip = plane.vip(name).orElseThrow(() -> new UnknownNameException("virtual IP", name));
        return Response.json(200, vip).with("ETag", Preconditions.entityTag(vip.revision()));
    }

    private Response putVip(Request request) throws ControlPlaneException {
        String name = request.parameter("name");
        boolean takeOver = QueryFields.read(request.query(), Set.of("takeOver")).flag("takeOver", false);
        VipDefinition definition = validator.definition(name, request.body());
        return Response.json(
                202,
                Accepted.with(plane.putVip(
                        name, definition, takeOver, request.preconditions().on(name))));
    }

    private Response apply(Request request) throws ControlPlaneException {
        request.preconditions().refuse();
        ApplyBody asked = ApplyBody.read(request.body(), plane.nodeAddresses());
        return Response.json(
                asked.dryRun() ? 200 : 202,
                Accepted.with(plane.apply(asked.changes(), asked.conditions(), asked.dryRun())));
    }

    private Response deleteVip(Request request) throws ControlPlaneException {
        String name = request.parameter("name");
        if (!plane.deleteVip(
                name, DeleteClaim.read(request.query()), request.preconditions().on(name))) {
            throw new UnknownNameException("virtual IP", name);
        }
        return Response.json(202, Accepted.OK);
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

    private void labelMember(Request request) throws ControlPlaneException {
        LabelsBody asked = LabelsBody.read(request.body());
        plane.labelMember(id(request), asked.labels(), asked.expected());
    }

    /** A member's number or name. */
    private static String id(Request request) {
        return request.parameter("id");
    }
}
