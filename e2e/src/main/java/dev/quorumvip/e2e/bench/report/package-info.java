/** Writes results as tables, plots and files, independently of how they were measured. */
@NullMarked
package dev.quorumvip.e2e.bench.report;

import org.jspecify.annotations.NullMarked;
