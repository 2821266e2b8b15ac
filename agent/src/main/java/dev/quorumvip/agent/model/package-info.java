/**
 * Values, definitions, the replicated state and messages; no I/O. This package itself contains the clock interface, the text form
 * of durations, and the version.
 */
@NullMarked
package dev.quorumvip.agent.model;

import org.jspecify.annotations.NullMarked;
