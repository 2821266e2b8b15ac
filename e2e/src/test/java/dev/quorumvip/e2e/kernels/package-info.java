/** Tests of the kernel fence on other kernel versions, in emulated machines. */
@NullMarked
package dev.quorumvip.e2e.kernels;

import org.jspecify.annotations.NullMarked;
