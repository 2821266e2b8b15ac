package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** The routes that recover a lost cluster. */
record RecoveryRoutes(RecoveryPlane plane) {
    /** {@link UUID#fromString} also accepts groups that are too short. */
    private static final Pattern CLUSTER_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    void addTo(Router router) {
        router.add("GET", "/v1/cluster/recovery", request -> Response.json(200, plane.plan()))
                .add("POST", "/v1/cluster/recovery", this::recover)
                .add("POST", "/v1/cluster/rejoin", this::rejoin);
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
