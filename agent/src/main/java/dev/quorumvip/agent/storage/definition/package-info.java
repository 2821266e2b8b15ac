/** Files of VIP definitions, as the commands read and write them. */
@NullMarked
package dev.quorumvip.agent.storage.definition;

import org.jspecify.annotations.NullMarked;
