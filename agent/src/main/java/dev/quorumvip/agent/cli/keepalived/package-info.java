/**
 * {@code quorumvip import}: converts a keepalived configuration. {@link dev.quorumvip.agent.cli.keepalived.ConfigReader} parses
 * the syntax, {@link dev.quorumvip.agent.cli.keepalived.MachineReader} extracts one machine's settings, and
 * {@link dev.quorumvip.agent.cli.keepalived.Translation} generates the quorumvip files.
 */
@NullMarked
package dev.quorumvip.agent.cli.keepalived;

import org.jspecify.annotations.NullMarked;
