/** A routed network with real routing daemons, shared by the tests and the benchmark. */
@NullMarked
package dev.quorumvip.e2e.bgp;

import org.jspecify.annotations.NullMarked;
