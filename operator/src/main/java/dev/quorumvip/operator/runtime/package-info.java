/** What every controller needs: its thread and liveness, the log, and the text of failures. */
@NullMarked
package dev.quorumvip.operator.runtime;

import org.jspecify.annotations.NullMarked;
