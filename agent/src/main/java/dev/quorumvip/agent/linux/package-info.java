/** Adapters to the Linux kernel and to processes. This package itself loads native libraries and binds the C library. */
@NullMarked
package dev.quorumvip.agent.linux;

import org.jspecify.annotations.NullMarked;
