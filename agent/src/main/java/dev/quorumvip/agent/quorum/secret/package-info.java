/** Gets the cluster secret from a member, and decides which machines get it without a token. */
@NullMarked
package dev.quorumvip.agent.quorum.secret;

import org.jspecify.annotations.NullMarked;
