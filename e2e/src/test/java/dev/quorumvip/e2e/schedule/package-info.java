/** Schedules the integration test classes: their order, and which run concurrently. */
@NullMarked
package dev.quorumvip.e2e.schedule;

import org.jspecify.annotations.NullMarked;
