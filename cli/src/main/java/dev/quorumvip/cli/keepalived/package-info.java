/**
 * {@code quorumvip import}: converts a keepalived configuration. {@link dev.quorumvip.cli.keepalived.ConfigReader} parses
 * the syntax, {@link dev.quorumvip.cli.keepalived.MachineReader} extracts one machine's settings, and
 * {@link dev.quorumvip.cli.keepalived.Translation} generates the quorumvip files.
 */
@NullMarked
package dev.quorumvip.cli.keepalived;

import org.jspecify.annotations.NullMarked;
