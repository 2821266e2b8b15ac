/** Fake applications for health checks. A test controls how they respond. */
@NullMarked
package dev.quorumvip.e2e.app;

import org.jspecify.annotations.NullMarked;
