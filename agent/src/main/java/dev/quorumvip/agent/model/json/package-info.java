/** Jackson's configuration for the log and the data directory. Golden files define the formats. */
@NullMarked
package dev.quorumvip.agent.model.json;

import org.jspecify.annotations.NullMarked;
