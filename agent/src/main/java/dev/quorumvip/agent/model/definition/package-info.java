/**
 * The desired state of a virtual IP. {@link dev.quorumvip.agent.model.definition.VipDefinition} has a single JSON form, which is
 * used in the REST API, in files and in the log. {@link dev.quorumvip.agent.model.definition.DefinitionReader} does all
 * validation, and reports every problem.
 */
@NullMarked
package dev.quorumvip.agent.model.definition;

import org.jspecify.annotations.NullMarked;
