/**
 * Values, definitions, the replicated state and messages; no I/O. This package itself has the clock port, durations as
 * text, and the version.
 */
@NullMarked
package dev.quorumvip.agent.model;

import org.jspecify.annotations.NullMarked;
