package dev.quorumvip.agent.status;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.NodeStatus;
import java.util.List;

/**
 * The only class that parses text written by agents. Some released formats carry findings only as text: the datagram of feature
 * level 3, and the warnings of agents before 0.3.0. The results are for display only.
 */
final class AgentText {
    private AgentText() {}

    /** The warnings of an agent before 0.3.0, except those about silent members, which are derived again. */
    static List<String> otherWarnings(NodeStatus status) {
        return status.warnings().stream()
                .filter(warning -> status.members().stream()
                        .noneMatch(member -> warning.startsWith(
                                "member " + member.name() + " at " + member.address() + " does not answer")))
                .toList();
    }

    /** The cause without its details, which follow the first colon. */
    static String title(Finding finding) {
        return finding.cause().split(": ", 2)[0];
    }

    /** The title of a finding that nodes reported about themselves, including their names. */
    static String locatedTitle(Finding finding) {
        String title = title(finding);
        String nodes = finding.subject();
        boolean several = nodes.contains(", ");
        if (title.startsWith(nodes + " ")) {
            return title;
        }
        return !several && title.contains("this node")
                ? title.replace("this node", "node " + nodes)
                : (several ? "on nodes " : "on node ") + nodes + ", " + title.replace("this node", "the node");
    }
}
