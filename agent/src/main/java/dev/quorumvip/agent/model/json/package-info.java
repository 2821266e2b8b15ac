/**
 * Strict JSON for what an agent stores, on Jackson's parser and generator. Jackson's {@code ObjectMapper} is not used
 * here: to set it up and have it learn these types takes a tenth of an agent's start.
 */
@NullMarked
package dev.quorumvip.agent.model.json;

import org.jspecify.annotations.NullMarked;
