/** This member as a holder of VIPs. {@link dev.quorumvip.agent.serving.local.LocalHolder} connects its session to the classes that bind, fence and advertise. */
@NullMarked
package dev.quorumvip.agent.serving.local;

import org.jspecify.annotations.NullMarked;
