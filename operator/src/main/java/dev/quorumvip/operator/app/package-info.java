/** Assembles the operator. Start at {@link dev.quorumvip.operator.app.OperatorProcess}. */
@NullMarked
package dev.quorumvip.operator.app;

import org.jspecify.annotations.NullMarked;
