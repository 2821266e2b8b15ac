/** Reads user-written text and YAML files, and reports errors with line numbers. */
@NullMarked
package dev.quorumvip.agent.runtime.files;

import org.jspecify.annotations.NullMarked;
