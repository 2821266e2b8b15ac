/** Injects and repairs node faults. Shared by the tests, the soak test and the demo. */
@NullMarked
package dev.quorumvip.e2e.fault;

import org.jspecify.annotations.NullMarked;
