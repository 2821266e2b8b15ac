/** Tests that render the Helm chart, and validate the output with an API server. */
@NullMarked
package dev.quorumvip.charts;

import org.jspecify.annotations.NullMarked;
