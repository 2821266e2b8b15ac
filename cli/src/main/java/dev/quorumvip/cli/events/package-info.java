/** {@code quorumvip events}. */
@NullMarked
package dev.quorumvip.cli.events;

import org.jspecify.annotations.NullMarked;
