/**
 * Runs real agents in network namespaces, and observes them from outside. Shared by the integration tests, the soak
 * test and the demo.
 */
@NullMarked
package dev.quorumvip.e2e;

import org.jspecify.annotations.NullMarked;
