/**
 * Runs health checks over HTTP and TCP, and with programs. {@link dev.quorumvip.agent.linux.probe.HealthMonitor} runs
 * the checks of all VIPs and reports changes. {@link dev.quorumvip.agent.linux.probe.CheckProbes} contains the code
 * for each type of check.
 *
 * <p>HTTP checks use a small client of this package instead of {@code java.net.http.HttpClient}, which lacks
 *
 * <ul>
 *   <li>a {@code Host} header and a TLS server name that differ from the address, without switches for the whole
 *       process;
 *   <li>a deadline for the whole answer, and not only for its head;
 *   <li>a new connection for each request. A server may still serve existing connections, but accept no new ones.
 * </ul>
 *
 * <p>It would also load some hundred classes, and start threads for each TLS setting.
 */
@NullMarked
package dev.quorumvip.agent.linux.probe;

import org.jspecify.annotations.NullMarked;
