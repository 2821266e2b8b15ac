/**
 * The agent's configuration. {@link dev.quorumvip.agent.app.config.AgentConfigLoader} builds an
 * {@link dev.quorumvip.agent.app.config.AgentConfig} from flags, environment variables and a YAML file. The loader reports all
 * problems at once, each with its key and the source of the value, and never corrects a value silently.
 */
@NullMarked
package dev.quorumvip.agent.app.config;

import org.jspecify.annotations.NullMarked;
