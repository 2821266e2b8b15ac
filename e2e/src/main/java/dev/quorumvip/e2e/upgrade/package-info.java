/**
 * {@code bin/upgrade-test}, which runs two releases in one cluster. Start at
 * {@link dev.quorumvip.e2e.upgrade.UpgradeTest}.
 */
@NullMarked
package dev.quorumvip.e2e.upgrade;

import org.jspecify.annotations.NullMarked;
