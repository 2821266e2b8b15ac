/** The kernel fence under other kernels than this machine's, in emulated machines. */
@NullMarked
package dev.quorumvip.e2e.kernels;

import org.jspecify.annotations.NullMarked;
