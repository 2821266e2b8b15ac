/**
 * The code, severity, sentence and advice of each finding. A command in the advice stands in single quotes, and a test runs it as
 * printed.
 */
@NullMarked
package dev.quorumvip.agent.status.catalogue;

import org.jspecify.annotations.NullMarked;
