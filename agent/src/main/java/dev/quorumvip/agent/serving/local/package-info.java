/**
 * The holder role of this member. {@link dev.quorumvip.agent.serving.local.LocalHolder} connects the member's session to the
 * classes that bind, fence and advertise.
 */
@NullMarked
package dev.quorumvip.agent.serving.local;

import org.jspecify.annotations.NullMarked;
