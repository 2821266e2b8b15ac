package dev.quorumvip.agent.netlink;

import java.lang.reflect.Field;

/** Linux' error numbers, from {@code asm-generic/errno.h}, as far as they are needed here. */
public final class Errno {
    public static final int EPERM = 1;
    public static final int ENOENT = 2;
    static final int ESRCH = 3;
    static final int EINTR = 4;
    static final int ENXIO = 6;
    public static final int EBADF = 9;
    public static final int EAGAIN = 11;
    static final int EACCES = 13;
    static final int EBUSY = 16;
    static final int EEXIST = 17;
    static final int ENODEV = 19;
    static final int EINVAL = 22;
    static final int EBADMSG = 74;
    public static final int EOPNOTSUPP = 95;
    static final int EAFNOSUPPORT = 97;
    static final int EADDRNOTAVAIL = 99;
    static final int ENETDOWN = 100;
    static final int ENETUNREACH = 101;
    static final int ENOBUFS = 105;
    public static final int ETIMEDOUT = 110;
    static final int EHOSTUNREACH = 113;

    private Errno() {}

    /** The symbol and the number, such as {@code EPERM 1}; {@code errno 7} if the number is not listed here. */
    static String describe(int errno) {
        try {
            for (Field symbol : Errno.class.getDeclaredFields()) {
                if (symbol.getInt(null) == errno) {
                    return symbol.getName() + " " + errno;
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("a class may read its own constants", e);
        }
        return "errno " + errno;
    }
}
