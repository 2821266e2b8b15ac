package dev.quorumvip.e2e.stored;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.net.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster as an agent reported it, in the JSON of that agent's release.
 *
 * @param uncommittedOn the directory whose log ends with an uncommitted definition of {@link #UNCOMMITTED_VIP}
 */
record Reported(
        int featureLevel,
        List<JsonNode> vips,
        List<JsonNode> members,
        @Nullable String uncommittedOn) {
    static final String UNCOMMITTED_VIP = "uncommitted";

    static Reported by(AgentRest agent) {
        return new Reported(
                agent.status().at("/featureLevel/level").asInt(1),
                agent.get("/v1/vips").json().path("vips").valueStream().toList(),
                agent.members().toList(),
                null);
    }

    Reported withUncommittedOn(Node node) {
        return new Reported(featureLevel, vips, members, node.name());
    }

    /** The member that runs on this node. Its name may differ from the node's. */
    JsonNode member(Node node) {
        return members.stream()
                .filter(member -> member.path("address").asText().startsWith(node.address() + ":"))
                .findFirst()
                .orElseThrow();
    }

    static boolean isVoter(JsonNode member) {
        return member.path("role").asText().equalsIgnoreCase("voter");
    }
}
