package dev.quorumvip.agent.status.catalogue;

import java.util.List;

/** The commands that change these VIPs. The cluster refuses a command that changes a definition with an owner. */
record VipCommands(List<String> vips, boolean owned) {
    private static final String THROUGH_OWNER = "through the virtual IP's owner, such as its VirtualIP resource";

    String resume() {
        return owned ? "remove 'paused' " + THROUGH_OWNER : "run " + command("resume", "");
    }

    /** The text that follows a verb such as "change". */
    String byEditing() {
        return owned ? THROUGH_OWNER : "with " + command("edit", "");
    }

    String move(String node) {
        return command("move", " --to " + node);
    }

    private String command(String verb, String options) {
        return "'quorumvip vip " + verb + " " + vips.getFirst() + options + "'" + Names.andTheOthers(vips);
    }
}
