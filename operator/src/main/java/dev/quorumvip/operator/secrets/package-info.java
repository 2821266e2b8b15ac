/**
 * Creates missing Secrets for the agents and the operator. Start at
 * {@link dev.quorumvip.operator.secrets.SecretKeeper}.
 */
@NullMarked
package dev.quorumvip.operator.secrets;

import org.jspecify.annotations.NullMarked;
