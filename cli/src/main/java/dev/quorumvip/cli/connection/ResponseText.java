package dev.quorumvip.cli.connection;

import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.text.MemberText;
import dev.quorumvip.cli.text.TextTable;
import dev.quorumvip.cli.text.VipText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** Fetches a response from an agent, and formats it. */
public final class ResponseText {
    private ResponseText() {}

    /** What it answers there, as it sent it. */
    public static String json(AgentClient agent, String path) throws AgentCallException {
        return new String(agent.get(path), StandardCharsets.UTF_8);
    }

    public static String vips(AgentClient agent, Instant now) throws AgentCallException {
        VipList list = agent.get(ApiPaths.VIPS, VipList.class);
        return VipText.of(list.vips(), Boolean.TRUE.equals(list.confirmed()), now);
    }

    /** Where it is, and all that is wanted of it, a line for each field. */
    public static String vip(AgentClient agent, String name, Instant now) throws AgentCallException {
        byte[] body = agent.get(ApiPaths.vip(name));
        TextTable wanted = new TextTable().row("FIELD", "VALUE");
        agent.texts(body, "spec").forEach(wanted::row);
        VipStatus vip = agent.read(body, VipStatus.class);
        return VipText.of(List.of(vip), vip.confirmed(), now)
                + VipText.obstacles(vip).map(table -> "\n\n" + table).orElse("") + "\n\n" + wanted;
    }

    public static String members(AgentClient agent) throws AgentCallException {
        return MemberText.of(agent.get(ApiPaths.MEMBERS, MemberList.class).members());
    }
}
