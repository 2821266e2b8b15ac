/** Writes results as tables, plots and files, independently of how they were measured. */
@NullMarked
package dev.quorumvip.bench.report;

import org.jspecify.annotations.NullMarked;
