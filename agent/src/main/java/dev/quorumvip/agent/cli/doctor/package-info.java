/**
 * The checks of {@code quorumvip doctor}. Each {@link dev.quorumvip.agent.cli.doctor.Check} tests one property of the machine and
 * returns one {@link dev.quorumvip.agent.cli.doctor.CheckOutcome}. {@link dev.quorumvip.agent.cli.doctor.Checks} selects the
 * checks that apply to a configuration. The checks do not modify the machine, except that a small file is written and removed.
 */
@NullMarked
package dev.quorumvip.agent.cli.doctor;

import org.jspecify.annotations.NullMarked;
