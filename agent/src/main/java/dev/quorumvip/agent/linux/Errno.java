package dev.quorumvip.agent.linux;

import java.lang.reflect.Field;

/** Linux' error numbers, from {@code asm-generic/errno.h}, as far as they are needed here. */
public final class Errno {
    public static final int EPERM = 1;
    public static final int ENOENT = 2;
    public static final int ESRCH = 3;
    public static final int EINTR = 4;
    public static final int ENXIO = 6;
    public static final int EBADF = 9;
    public static final int EAGAIN = 11;
    public static final int EACCES = 13;

    public static final int EEXIST = 17;
    public static final int ENODEV = 19;
    public static final int EINVAL = 22;
    public static final int EBADMSG = 74;
    public static final int EOPNOTSUPP = 95;
    public static final int EAFNOSUPPORT = 97;
    public static final int EADDRNOTAVAIL = 99;

    public static final int ENETUNREACH = 101;
    public static final int ENOBUFS = 105;
    public static final int ETIMEDOUT = 110;
    public static final int EHOSTUNREACH = 113;
    public static final int ESTALE = 116;

    private Errno() {}

    /** The C library's text and the symbol, such as {@code Operation not permitted (EPERM)}. */
    public static String describe(int errno) {
        return Libc.strerror(errno) + " (" + name(errno) + ")";
    }

    /** The symbol, such as {@code EPERM}; {@code errno 7} if the number is not listed here. */
    public static String name(int errno) {
        try {
            for (Field symbol : Errno.class.getDeclaredFields()) {
                if (symbol.getInt(null) == errno) {
                    return symbol.getName();
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read the errno constants", e);
        }
        return "errno " + errno;
    }
}
