package dev.quorumvip.cli.connection;

import dev.quorumvip.client.AgentClient;

/** The REST paths that several commands use. */
public final class ApiPaths {
    public static final String STATUS = "/v1/status";
    public static final String VIPS = "/v1/vips";
    public static final String MEMBERS = "/v1/members";

    private ApiPaths() {}

    public static String vip(String name) {
        return VIPS + "/" + AgentClient.segment(name);
    }

    public static String member(String idOrName) {
        return MEMBERS + "/" + AgentClient.segment(idOrName);
    }
}
