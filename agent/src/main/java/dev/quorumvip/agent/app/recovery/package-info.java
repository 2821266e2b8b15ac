/** Keeps the newest definitions on disk for a recovery, and shows them to users. */
@NullMarked
package dev.quorumvip.agent.app.recovery;

import org.jspecify.annotations.NullMarked;
