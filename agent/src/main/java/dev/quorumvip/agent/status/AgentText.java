package dev.quorumvip.agent.status;

import dev.quorumvip.api.Finding;

/** Shortens the text of findings, which members send only as text. The results are for display only. */
final class AgentText {
    private AgentText() {}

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
