/**
 * The checks of {@code quorumvip doctor}. Each {@link dev.quorumvip.cli.doctor.Check} tests one property of the machine and
 * returns one {@link dev.quorumvip.cli.doctor.CheckOutcome}. {@link dev.quorumvip.cli.doctor.Checks} selects the
 * checks that apply to a configuration. The checks do not modify the machine, except that a small file is written and removed.
 */
@NullMarked
package dev.quorumvip.cli.doctor;

import org.jspecify.annotations.NullMarked;
