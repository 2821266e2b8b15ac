/**
 * The code, severity, message and advice of each finding. Commands in the advice are enclosed in single quotes, and a test runs
 * them as printed.
 */
@NullMarked
package dev.quorumvip.agent.status.catalogue;

import org.jspecify.annotations.NullMarked;
