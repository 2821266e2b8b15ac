/**
 * Runs health checks over HTTP or TCP, or by executing a command. {@link dev.quorumvip.agent.linux.probe.HealthMonitor} runs the
 * checks of all VIPs and reports changes. {@link dev.quorumvip.agent.linux.probe.CheckProbes} contains the code for each type of
 * check.
 *
 * <p>HTTP checks use a small custom client instead of {@code java.net.http.HttpClient}, which lacks
 *
 * <ul>
 *   <li>a {@code Host} header and a TLS server name that differ from the address, without process-wide settings;
 *   <li>a deadline for the whole response, not only for its headers;
 *   <li>a new connection for each request. A server may still serve existing connections, but accept no new ones.
 * </ul>
 *
 * <p>The JDK client would also load hundreds of classes, and start threads for each TLS configuration.
 */
@NullMarked
package dev.quorumvip.agent.linux.probe;

import org.jspecify.annotations.NullMarked;
