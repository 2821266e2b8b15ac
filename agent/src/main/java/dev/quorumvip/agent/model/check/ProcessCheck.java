package dev.quorumvip.agent.model.check;

/**
 * Passes while a process with this name runs.
 *
 * @param process the name that {@code ps -e} shows
 */
public record ProcessCheck(String name, String process, CheckTiming timing) implements HealthCheck {
    /** TASK_COMM_LEN in {@code linux/sched.h}, without the closing zero. */
    private static final int KEPT_BY_KERNEL = 15;

    /** Whether the text can be the name of a process: printable ASCII, and no path. */
    public static boolean isName(String text) {
        return text.matches("[ -~&&[^/]]{1,255}");
    }

    /** The name as the kernel stores it. */
    public String kernelName() {
        return process.substring(0, Math.min(process.length(), KEPT_BY_KERNEL));
    }
}
