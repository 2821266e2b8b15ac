/**
 * {@code quorumvip manifest}: generates the files that bring up a control plane's virtual IP before its API server starts.
 * {@link dev.quorumvip.cli.manifest.SetupReader} validates the options with the agent's own rules. The other classes render
 * the files.
 */
@NullMarked
package dev.quorumvip.cli.manifest;

import org.jspecify.annotations.NullMarked;
