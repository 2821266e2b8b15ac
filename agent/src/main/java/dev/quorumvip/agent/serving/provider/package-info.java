/** {@code advertise: provider}: a local program asks a cloud or hosting provider to route a VIP's traffic to this machine. */
@NullMarked
package dev.quorumvip.agent.serving.provider;

import org.jspecify.annotations.NullMarked;
