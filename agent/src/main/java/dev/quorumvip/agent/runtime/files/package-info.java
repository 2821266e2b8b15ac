/** Reads text and YAML files that users have written, and reports errors with their line. */
@NullMarked
package dev.quorumvip.agent.runtime.files;

import org.jspecify.annotations.NullMarked;
