/** Formats what an agent reports, without side effects. */
@NullMarked
package dev.quorumvip.cli.text;

import org.jspecify.annotations.NullMarked;
