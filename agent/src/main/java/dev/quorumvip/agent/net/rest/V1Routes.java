package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.Operation.Body;
import dev.quorumvip.agent.net.rest.Operation.Parameter;
import dev.quorumvip.agent.net.rest.Operation.Reply;
import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.ClusterRequest;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.LabelsRequest;
import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.MoveRequest;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.RebalanceRequest;
import dev.quorumvip.api.Schema;
import dev.quorumvip.api.SubnetList;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The routes under {@code /v1}, except for events. */
record V1Routes(ControlPlane plane, VipRequestValidator validator, SharedReads shared) {

    private static final Parameter NAME =
            new Parameter("path", "name", "The name of the virtual IP.", Map.of("$ref", Schema.VIP_NAME));
    private static final Parameter CHECK = new Parameter("path", "check", "The name of the health check.");
    private static final Parameter ID =
            new Parameter("path", "id", "The member's ID or name. If both match, the ID takes precedence.");
    private static final Parameter IF_MATCH = new Parameter(
            "header",
            "If-Match",
            "The request applies only if the virtual IP has this ETag. With *, the virtual IP only has to exist.");
    private static final Parameter IF_NONE_MATCH = new Parameter(
            "header",
            "If-None-Match",
            "The request applies only if the virtual IP does not exist.",
            Map.of("enum", List.of("*")));
    private static final Parameter REPLACE_ANY = Parameter.flag(
            "takeOver",
            "If true, the request replaces the virtual IP regardless of its owner and generation. By default,"
                    + " a virtual IP that has an owner can be replaced only by that owner.");
    private static final Parameter DELETE_ANY = Parameter.flag(
            "takeOver",
            "If true, the request deletes the virtual IP regardless of its owner. Cannot be combined with owner.");
    private static final Parameter OWNER = new Parameter(
            "query",
            "owner",
            "Delete the virtual IP only if it belongs to this owner. By default, only a virtual IP without an"
                    + " owner can be deleted.",
            Map.of("minLength", 1, "maxLength", 128));
    private static final Map<String, String> ETAG = Map.of(
            "ETag", "The revision of the definition, in quotes. It does not change with the holder or the state.");

    void addTo(Router router) {
        addNodeRoutes(router);
        addVipRoutes(router);
        addMemberRoutes(router);
    }

    private void addNodeRoutes(Router router) {
        shared.addTo(
                router,
                new Operation("GET", "/v1/status", "status", "Get the status of this node and the cluster")
                        .replies(200, NodeStatus.class, "The status"),
                plane::status);
        new SharedReads()
                .addTo(
                        router,
                        new Operation("GET", "/v1/health", "health", "List the health checks that this node runs")
                                .replies(200, HealthReport.class, "The checks"),
                        plane::health);
        router.add(
                new Operation("GET", "/v1/subnets", "subnets", "List the subnets of this machine")
                        .replies(200, SubnetList.class, "The subnets"),
                request -> Response.json(200, plane.subnets()));
        router.add(
                new Operation(
                                "GET",
                                "/v1/cluster",
                                "standing",
                                "Get this agent's own state. The request is cheap enough for frequent polling")
                        .replies(200, ClusterStanding.class, "The agent's state"),
                request -> Response.json(200, plane.standing()));
        router.add(
                new Operation(
                                "POST",
                                "/v1/cluster",
                                "instruct",
                                "Instruct a node that runs with --await-founding to create or join a cluster. The request is "
                                        + "idempotent. Another join request adds addresses for the node to contact")
                        .details(
                                "'initialPeers' lists the cluster addresses of all founders, including this agent. After the "
                                        + "first instruction, the agent answers 409 CONFLICT to a different list of founders, or to a "
                                        + "switch between 'join' and 'initialPeers'. Once the agent is a member, it answers any different "
                                        + "instruction with 409 ALREADY_MEMBER and the cluster's id.")
                        .body(ClusterRequest.class)
                        .replies(
                                202,
                                Accepted.class,
                                "The node has saved the instruction to disk and is carrying it out")
                        .errors(409),
                change(request -> plane.instruct(ClusterBody.read(request.body()))));
    }

    private void addVipRoutes(Router router) {
        shared.addTo(
                router,
                new Operation("GET", "/v1/vips", "vips", "List all virtual IPs")
                        .replies(200, VipList.class, "The virtual IPs"),
                plane::vips);
        router.add(
                new Operation(
                                "GET",
                                "/v1/vips/{name}",
                                "vip",
                                "Get a virtual IP. A node that cannot confirm that there is none responds with 503 instead of 404")
                        .with(NAME)
                        .replies(new Reply(200, Operation.JSON, VipStatus.class, "The virtual IP", ETAG))
                        .errors(404),
                this::vip);
        router.add(
                new Operation("PUT", "/v1/vips/{name}", "setVip", "Create or replace a virtual IP")
                        .with(NAME, REPLACE_ANY, IF_MATCH, IF_NONE_MATCH)
                        .body(VipSpec.class)
                        .commits()
                        .errors(409, 412),
                this::putVip);
        router.add(
                new Operation(
                                "DELETE",
                                "/v1/vips/{name}",
                                "deleteVip",
                                "Delete a virtual IP. When GET returns 404, the holder has removed the addresses")
                        .with(NAME, OWNER, DELETE_ANY, IF_MATCH)
                        .commits()
                        .errors(400, 404, 409, 412),
                this::deleteVip);
        router.add(
                new Operation(
                                "POST",
                                "/v1/vips/{name}/move",
                                "moveVip",
                                "Move a virtual IP to a node. Returns 409 if the node cannot hold the virtual IP")
                        .with(NAME)
                        .body(MoveRequest.class)
                        .commits()
                        .errors(404, 409),
                change(this::moveVip));
        router.add(
                new Operation(
                                "POST",
                                "/v1/vips/{name}/checks/{check}/expedite",
                                "expediteCheck",
                                "Run a health check on this node about every 100 ms for the next 5 s, because its result "
                                        + "is about to change. Returns 404 if this node does not run the check")
                        .with(NAME, CHECK)
                        .replies(202, Accepted.class, "The node runs the check more often")
                        .errors(404),
                change(this::expedite));
        router.add(
                new Operation(
                                "POST",
                                "/v1/apply",
                                "apply",
                                "Create, replace, rename and delete virtual IPs in one transaction")
                        .body(ApplyRequest.class)
                        .replies(200, Accepted.class, "The changes are valid. Check outages before you make them")
                        .commits()
                        .errors(404, 409, 412),
                this::apply);
        router.add(
                new Operation(
                                "POST",
                                "/v1/rebalance",
                                "rebalance",
                                "Spread virtual IPs evenly across the eligible nodes, or stop rebalancing")
                        .body(new Body(RebalanceRequest.class, false, ""))
                        .commits(),
                change(this::rebalance));
    }

    private void addMemberRoutes(Router router) {
        router.add(
                new Operation(
                                "POST",
                                "/v1/finish-upgrade",
                                "finishUpgrade",
                                "Raise the feature level now. This enables new features, and makes a downgrade impossible")
                        .commits()
                        .errors(409),
                change(request -> plane.finishUpgrade()));
        router.add(
                new Operation("GET", "/v1/members", "members", "List all members")
                        .replies(200, MemberList.class, "The members"),
                request -> Response.json(200, new MemberList(plane.members())));
        router.add(
                new Operation("GET", "/v1/members/{id}", "member", "Get a member")
                        .with(ID)
                        .replies(200, MemberStatus.class, "The member")
                        .errors(404),
                this::member);
        router.add(
                new Operation(
                                "DELETE",
                                "/v1/members/{id}",
                                "removeMember",
                                "Remove a member permanently. The machine can rejoin only as a new member")
                        .with(ID)
                        .commits()
                        .errors(404, 409),
                change(request -> plane.removeMember(id(request))));
        router.add(
                new Operation(
                                "POST",
                                "/v1/members/{id}/drain",
                                "drainMember",
                                "Drain a member. Its virtual IPs move to other members one at a time, and no new virtual IPs are "
                                        + "assigned to it")
                        .with(ID)
                        .commits()
                        .errors(404),
                change(request -> plane.drainMember(id(request), true)));
        router.add(
                new Operation(
                                "POST",
                                "/v1/members/{id}/undrain",
                                "undrainMember",
                                "Allow a drained member to hold virtual IPs again")
                        .with(ID)
                        .commits()
                        .errors(404),
                change(request -> plane.drainMember(id(request), false)));
        router.add(
                new Operation(
                                "PUT",
                                "/v1/members/{id}/labels",
                                "labelMember",
                                "Set a member's labels, overriding the labels in its configuration")
                        .with(ID)
                        .body(LabelsRequest.class)
                        .commits()
                        .errors(404, 412),
                change(this::labelMember));
    }

    private interface Change {
        void make(Request request) throws ControlPlaneException;
    }

    /** Wraps a change in a handler whose response only confirms that the change was accepted. */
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
        Accepted accepted = Accepted.with(plane.apply(asked.changes(), asked.conditions(), asked.dryRun()));
        return asked.dryRun()
                ? Response.json(200, accepted.withOutages(plane.outages(asked.changes())))
                : Response.json(202, accepted);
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

    private void expedite(Request request) throws ControlPlaneException {
        String vip = request.parameter("name");
        String check = request.parameter("check");
        if (!plane.expedite(vip, check)) {
            throw new UnknownNameException("health check", vip + "/" + check);
        }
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

    /** A member's ID or name. */
    private static String id(Request request) {
        return request.parameter("id");
    }
}
