package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import java.io.IOException;
import sun.misc.Signal;

/** SIGHUP, which asks a daemon to read its configuration again. */
public final class ReloadSignal {
    private static final int SIGHUP = 1;

    private ReloadSignal() {}

    /** From now on runs {@code reload} for each signal, on a thread of its own. */
    public static void handle(Runnable reload) {
        // The JVM installs no handler for a signal that is ignored, as under nohup.
        Libc.signal(SIGHUP, null);
        Signal.handle(new Signal("HUP"), signal -> reload.run());
    }

    public static void send(int pid) throws IOException {
        if (Libc.kill(pid, SIGHUP) != 0) {
            throw new IOException("cannot send SIGHUP to process " + pid + ": " + Errno.describe(Libc.errno()));
        }
    }
}
