package dev.quorumvip.agent.net.rest;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The limits of the REST server.
 *
 * <p>The JDK's server has limits of its own. It reads them from system properties when its first class is loaded (see the
 * module {@code jdk.httpserver}). Properties that were set on the command line are not changed.
 */
public final class HttpLimits {
    /** The maximum length of a request body. */
    public static final int BODY_BYTES = 64 * 1024;

    /** How long a handler may take. After that the answer is 503. */
    public static final Duration HANDLING = Duration.ofSeconds(3);

    /**
     * The most that a client may ask for instead of {@link #HANDLING}. A change is repeated for that long, and Ratis recognises a
     * repetition for a minute.
     */
    static final Duration LONGEST_HANDLING = Duration.ofSeconds(50);

    /** How much longer than usual the client of the current thread's request will wait. */
    static final ScopedValue<Duration> EXTRA_TIME = ScopedValue.newInstance();

    private static final Pattern PREFERRED_WAIT = Pattern.compile("(?i)(?:^|,) *wait *= *([0-9]{1,9}) *(?:$|[,;])");

    /** How many reads may run at once, and how many changes. */
    public static final int CALLS = 64;

    /** How long a client may take to read a response, or one write of a stream. */
    public static final Duration WRITING = Duration.ofSeconds(10);

    /** The most that is written at once. The JDK's server keeps twice the largest write for as long as the connection is open. */
    static final int WRITE_BYTES = 16 * 1024;

    /** The most memory for large responses that clients have not read yet. The status of 1,000 VIPs has 0.9 MB. */
    static final int UNREAD_BYTES = 8 * 1024 * 1024;

    /** How many event streams may be open at once. */
    public static final int STREAMS = 32;

    /** How often a stream without events writes something. */
    public static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private static final Map<String, String> JDK_SERVER = Map.of(
            // Seconds until the whole request has arrived, and for the first byte of a new connection.
            "sun.net.httpserver.maxReqTime",
            "5",
            // No limit, because it would end every stream. WRITING limits each write.
            "sun.net.httpserver.maxRspTime",
            "-1",
            "sun.net.httpserver.idleInterval",
            "30",
            // How often the server looks for idle connections, in milliseconds.
            "sun.net.httpserver.clockTick",
            "1000",
            "jdk.httpserver.maxConnections",
            "256",
            "sun.net.httpserver.maxIdleConnections",
            "64",
            "sun.net.httpserver.maxReqHeaders",
            "64",
            "sun.net.httpserver.maxReqHeaderSize",
            "16384",
            // A body that is too large is discarded for as long as the time limits allow. Only after sending it do
            // clients read the 413.
            "sun.net.httpserver.drainAmount",
            String.valueOf(Long.MAX_VALUE),
            "sun.net.httpserver.nodelay",
            "true");

    /**
     * The maximum with TLS is lower: a connection needs some 130 KB, anybody can open one without a certificate, and the
     * heap is small.
     */
    private static final String TLS_CONNECTIONS = "128";

    private HttpLimits() {}

    /** How much longer than {@link #HANDLING} the handler on this thread may take, at its client's request. */
    public static Duration extraTime() {
        return EXTRA_TIME.orElse(Duration.ZERO);
    }

    /** The extra time that the header {@code Prefer: wait=SECONDS} asks for (RFC 7240 §4.3). */
    static Duration extraTime(@Nullable String prefer) {
        Matcher wait = PREFERRED_WAIT.matcher(prefer == null ? "" : prefer);
        long seconds = wait.find() ? Long.parseLong(wait.group(1)) : 0;
        return Duration.ofSeconds(Math.clamp(seconds, HANDLING.toSeconds(), LONGEST_HANDLING.toSeconds()))
                .minus(HANDLING);
    }

    /** Sets the limits of the JDK's server. Call it before {@code com.sun.net.httpserver.HttpServer} is first used. */
    static void apply(boolean tls) {
        if (tls) {
            set("jdk.httpserver.maxConnections", TLS_CONNECTIONS);
        }
        JDK_SERVER.forEach(HttpLimits::set);
    }

    private static void set(String key, String value) {
        if (System.getProperty(key) == null) {
            System.setProperty(key, value);
        }
    }
}
