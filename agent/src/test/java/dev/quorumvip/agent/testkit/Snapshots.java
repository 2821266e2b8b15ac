package dev.quorumvip.agent.testkit;

import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.LogCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Snapshots in memory. An agent streams them to its disk. */
public final class Snapshots {
    private Snapshots() {}

    public static byte[] of(ClusterState state) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            LogCodec.writeSnapshot(state, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }
}
