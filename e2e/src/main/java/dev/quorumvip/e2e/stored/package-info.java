/**
 * Data directories that releases have written, for the tests that open them. {@code bin/store-data} runs
 * {@link dev.quorumvip.e2e.stored.StoreData}.
 */
@NullMarked
package dev.quorumvip.e2e.stored;

import org.jspecify.annotations.NullMarked;
