package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.finding.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Messages about a silent member whose agent is running. */
public final class PeerText {
    private PeerText() {}

    /** The text that follows "its agent". */
    static String predicate(PeerState state) {
        return switch (state) {
            case MEMBER -> "runs, but does not renew its lease here";
            case STARTING -> "is starting";
            case STOPPING -> "is stopping";
            case AWAITING_FOUNDING -> "has no data, and waits for an instruction to join";
            case NEW_NODE -> "runs as a new node";
            case OTHER_CLUSTER -> "belongs to another cluster";
            case REMOVED -> "was removed from its cluster";
            case OTHER_SECRET -> "has another cluster secret";
        };
    }

    public static String advice(String member, PeerState state) {
        String remove = ". Or remove the member with 'quorumvip members remove " + member + "'";
        return switch (state) {
            case MEMBER, STARTING -> "if this persists, run 'quorumvip status' on " + member;
            case STOPPING -> "wait until the agent on " + member + " has stopped";
            case AWAITING_FOUNDING ->
                "instruct the agent on " + member + " to join (POST /v1/cluster). In Kubernetes, the operator does that"
                        + remove;
            case NEW_NODE ->
                "run 'quorumvip status' on " + member + " to see why the new node has not replaced the member" + remove;
            case OTHER_CLUSTER, REMOVED ->
                "to bring " + member + " back, stop its agent, run 'quorumvip reset' there, and join again" + remove;
            case OTHER_SECRET ->
                "give " + member
                        + " a token from 'quorumvip members add', or this cluster's secret with cluster-secret-file";
        };
    }

    /** Without a quorum, no member can join or be removed. */
    static String advice(Outage outage, Map<String, PeerState> running) {
        List<String> steps = new ArrayList<>();
        for (String voter : outage.silent()) {
            PeerState state = running.get(voter);
            if (state == null) {
                steps.add("start the agent on " + voter + ", or repair the network");
            } else if (state.isLost()) {
                steps.add(voter + " cannot return as a voter, because its agent " + predicate(state));
            } else {
                steps.add(advice(voter, state));
            }
        }
        return String.join("; ", steps)
                + (outage.allowsRecovery() ? ". If too many voters are permanently lost, run 'quorumvip recover'" : "");
    }
}
