package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.model.definition.ObjectFields;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.RebalancePolicy;

/**
 * The body of {@code POST /v1/rebalance}, {@link dev.quorumvip.api.RebalanceRequest}.
 *
 * @param together how many VIPs may move at the same time
 */
record RebalanceBody(RebalancePolicy policy, int together) {
    /** Moving more at the same time would be an outage of its own. */
    static final int MOST = 100;

    private static final String TOGETHER = "together";
    private static final String POLICY = "policy";

    /** An empty body means: rebalance once, one VIP after the other. */
    static RebalanceBody read(byte[] body) throws InvalidRequestException {
        if (body.length == 0) {
            return new RebalanceBody(RebalancePolicy.ONCE, 1);
        }
        JsonBody object = JsonBody.read(body, POLICY, TOGETHER);
        ObjectFields fields = object.fields();
        RebalancePolicy policy = fields.word(POLICY, RebalancePolicy.class).orElse(RebalancePolicy.ONCE);
        if (policy == RebalancePolicy.NEVER && fields.has(TOGETHER)) {
            fields.problem(
                    TOGETHER, ProblemReason.INVALID_VALUE, "'" + TOGETHER + "' has no effect with the policy 'never'");
        }
        int together = fields.integer(TOGETHER, 1, MOST).orElse(1);
        object.check();
        return new RebalanceBody(policy, together);
    }
}
