package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.RecoveryRequest;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** The routes that recover a lost cluster. */
record RecoveryRoutes(RecoveryPlane plane) {
    /** {@link UUID#fromString} also accepts groups that are too short. */
    private static final Pattern CLUSTER_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    void addTo(Router router) {
        router.add(
                new Operation(
                                "GET",
                                "/v1/cluster/recovery",
                                "recoveryPlan",
                                "Preview a recovery on this node without changing anything. The request takes 1.5 s, because the "
                                        + "node contacts the other members")
                        .replies(200, RecoveryPlan.class, "The plan"),
                request -> Response.json(200, plane.plan()));
        router.add(
                new Operation(
                                "POST",
                                "/v1/cluster/recovery",
                                "recover",
                                "Create a new cluster on this node to replace a cluster that has permanently lost its majority. "
                                        + "If a majority still answers, the request fails with MAJORITY_ANSWERS. The request is idempotent")
                        .details(
                                "Send the 'clusterId' from the plan. The response contains the new cluster's id. After a 202 "
                                        + "response, REST is unavailable for about a second while the agent restarts internally.")
                        .body(RecoveryRequest.class)
                        .replies(
                                202,
                                Recovered.class,
                                "The node has saved the decision to disk, and the agent is restarting")
                        .errors(409),
                this::recover);
        router.add(
                new Operation(
                                "POST",
                                "/v1/cluster/rejoin",
                                "rejoin",
                                "Join the new cluster that replaced this node's cluster in a recovery. The request is idempotent")
                        .details(
                                "The agent answers 409 if it knows of no recovery, or cannot reach the recovered machine. After a"
                                        + " 202 response, REST is unavailable for about a second while the agent restarts internally.")
                        .replies(
                                202,
                                Recovered.class,
                                "The node has saved the decision to disk, and the agent is restarting")
                        .errors(400, 409),
                this::rejoin);
    }

    private Response recover(Request request) throws ControlPlaneException {
        refuseParameters(request);
        String id = JsonBody.readText(request.body(), "clusterId");
        if (!CLUSTER_ID.matcher(id).matches()) {
            throw new InvalidRequestException(
                    "clusterId",
                    ProblemReason.INVALID_VALUE,
                    "'clusterId' must be the id of the lost cluster, as in GET /v1/cluster");
        }
        return Response.json(202, plane.recover(UUID.fromString(id)));
    }

    private Response rejoin(Request request) throws ControlPlaneException {
        refuseParameters(request);
        return Response.json(202, plane.rejoin());
    }

    /** A guess such as {@code ?dryRun=true} must not start a real recovery. */
    private static void refuseParameters(Request request) throws InvalidRequestException {
        QueryFields.read(request.query(), Set.of());
    }
}
