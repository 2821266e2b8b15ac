/** {@code advertise: provider}: a program of this machine asks a cloud or hosting provider to send a VIP's traffic here. */
@NullMarked
package dev.quorumvip.agent.serving.provider;

import org.jspecify.annotations.NullMarked;
