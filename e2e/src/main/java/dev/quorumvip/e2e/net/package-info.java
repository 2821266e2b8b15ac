/**
 * Network namespaces for tests: one segment (a bridge in its own namespace) with nodes, a client and link faults. Start
 * at {@link dev.quorumvip.e2e.net.TestNetwork}. {@link dev.quorumvip.e2e.net.NetworkNamespace} runs Java code or
 * commands inside a namespace. The host's network is never changed.
 */
@NullMarked
package dev.quorumvip.e2e.net;

import org.jspecify.annotations.NullMarked;
