package dev.quorumvip.agent.linux;

import com.sun.jna.NativeLibrary;

/** Libraries of this machine's system. */
public final class SharedLibrary {
    private SharedLibrary() {}

    /**
     * Loads a library, if there is one of this name.
     *
     * @param name as in {@code libc.so.6}
     */
    public static boolean canBeLoaded(String name) {
        try {
            NativeLibrary.getInstance(name);
            return true;
        } catch (UnsatisfiedLinkError e) {
            return false;
        }
    }

    /** Calls a function that takes one argument and returns an {@code int}. */
    public static int call(String library, String function, Object argument) {
        return NativeLibrary.getInstance(library).getFunction(function).invokeInt(new Object[] {argument});
    }
}
