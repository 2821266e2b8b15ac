/**
 * Reads the configuration of {@code quorumvip elect}. {@link dev.quorumvip.elect.config.ElectConfigLoader} combines
 * flags, Consul's environment variables and vip-manager's YAML file, and reports all problems together.
 */
@NullMarked
package dev.quorumvip.elect.config;

import org.jspecify.annotations.NullMarked;
