/** Tests of the container image, which is built by bin/image, unpacked, and run with a container's privileges. */
@NullMarked
package dev.quorumvip.e2e.image;

import org.jspecify.annotations.NullMarked;
