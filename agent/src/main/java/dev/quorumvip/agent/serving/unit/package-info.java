/**
 * The systemd units that run only on a virtual IP's holder. {@link dev.quorumvip.agent.serving.unit.VipUnits} decides when, and a
 * {@link dev.quorumvip.agent.serving.unit.UnitSupervisor} runs them outside the agent's process.
 */
@NullMarked
package dev.quorumvip.agent.serving.unit;

import org.jspecify.annotations.NullMarked;
