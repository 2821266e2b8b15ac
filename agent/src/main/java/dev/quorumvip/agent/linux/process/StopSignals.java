package dev.quorumvip.agent.linux.process;

import com.sun.jna.Callback;
import com.sun.jna.Function;
import com.sun.jna.Pointer;
import dev.quorumvip.agent.linux.Libc;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import sun.misc.Signal;

/**
 * Has SIGQUIT and SIGPWR stop this process as SIGTERM does.
 *
 * <p>HotSpot keeps SIGQUIT for itself: it prints what all threads do, and begins to listen to tools such as {@code jcmd}, which
 * leave a file behind to say that they sent it. So the handler is set behind its back, and hands theirs on. The kernel delivers a
 * signal to the first thread of a process, which the {@code java} program only has wait for the others: Java can be called there.
 */
public final class StopSignals {
    private static final int SIGQUIT = 3;

    /** Held, because the kernel has its address. */
    private static final Handler ON_QUIT = StopSignals::quit;

    private static volatile @Nullable Function hotSpots;

    private StopSignals() {}

    /** What {@code signal(2)} takes. */
    interface Handler extends Callback {
        /** Called with the signal's number. */
        void invoke(int signal);
    }

    /** From now on, for good. */
    public static void install() {
        Signal.handle(new Signal("PWR"), signal -> terminate());
        Pointer before = Libc.signal(SIGQUIT, ON_QUIT);
        hotSpots = before == null ? null : Function.getFunction(before);
    }

    private static void quit(int signal) {
        Function former = hotSpots;
        if (former != null && isFromTool()) {
            former.invokeVoid(new Object[] {signal, Pointer.NULL, Pointer.NULL});
        } else {
            terminate();
        }
    }

    /** Where HotSpot looks for it: {@code AttachListener::is_init_trigger()}. */
    private static boolean isFromTool() {
        String name = ".attach_pid" + ProcessHandle.current().pid();
        return Files.exists(Path.of(name)) || Files.exists(Path.of("/tmp", name));
    }

    private static void terminate() {
        Signal.raise(new Signal("TERM"));
    }
}
