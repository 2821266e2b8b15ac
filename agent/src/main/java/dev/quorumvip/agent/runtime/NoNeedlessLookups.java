package dev.quorumvip.agent.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.util.stream.Stream;

/**
 * Keeps this process from asking name servers for what it does not need. They are often silent during a network failure,
 * and may even be behind a VIP that waits for this agent. A lookup then takes ten seconds for each of them.
 *
 * <ul>
 *   <li>The name of an address. The JDK's HTTPS server asks for that of every client, and does not use it.
 *   <li>The machine's own address, for the JVM's name. Ratis asks for that name at its start, to write it into a lock
 *       file. The JVM is then called {@code PID@localhost}.
 * </ul>
 *
 * <p>All other lookups work as usual. The JDK finds this class through its service loader.
 */
public final class NoNeedlessLookups extends InetAddressResolverProvider {
    @Override
    public InetAddressResolver get(Configuration configuration) {
        // The JDK would repeat a failure for ten seconds, also to a health check that needs the answer.
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        InetAddressResolver ofTheJdk = configuration.builtinResolver();
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                if (isForTheNameOfTheJvm()) {
                    throw new UnknownHostException(host + " is not looked up for the JVM's name");
                }
                return ofTheJdk.lookupByName(host, policy);
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                throw new UnknownHostException("reverse lookups are turned off");
            }
        };
    }

    private static boolean isForTheNameOfTheJvm() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().equals("sun.management.VMManagementImpl")));
    }

    @Override
    public String name() {
        return "no needless lookups";
    }
}
