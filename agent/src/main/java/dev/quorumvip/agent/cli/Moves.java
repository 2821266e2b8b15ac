package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.json.StrictJson;
import dev.quorumvip.api.MoveRequest;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;

/** Requests that move virtual IPs between nodes. Each returns the line to print. */
final class Moves {
    private Moves() {}

    static String move(AgentClient agent, String vip, String to) throws AgentCallException {
        // Jackson's mapper would take a tenth of a second to set up.
        agent.postJson(VipCommand.path(vip) + "/move", new StrictJson().write(new MoveRequest(to)));
        return "virtual IP " + vip + " moves to " + to + "; 'quorumvip status' shows when it is there";
    }

    static String drain(AgentClient agent, String node) throws AgentCallException {
        agent.post(MembersCommand.path(node) + "/drain");
        return "node " + node + " is being drained; 'quorumvip status' shows what it still holds";
    }

    static String undrain(AgentClient agent, String node) throws AgentCallException {
        agent.post(MembersCommand.path(node) + "/undrain");
        return "node " + node + " can be given virtual IPs again";
    }
}
