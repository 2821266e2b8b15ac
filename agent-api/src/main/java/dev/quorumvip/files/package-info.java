/** Writes files durably, for the agent, the commands and the operator. Not part of the Java client. */
@NullMarked
package dev.quorumvip.files;

import org.jspecify.annotations.NullMarked;
