package dev.quorumvip.agent.model;

/** The version this program was built as, from the jar's manifest. */
public final class AgentVersion {
    private AgentVersion() {}

    /** Such as {@code 0.3.0}; {@code development} when the classes are run outside a jar. */
    public static String text() {
        return withCommit().split(" ", 2)[0];
    }

    /** Such as {@code 0.3.0 (commit 1a2b3c4d)}. The commit is missing if the build did not know it. */
    public static String withCommit() {
        String version = AgentVersion.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
