package dev.quorumvip.agent.model.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.Json;

/** Changes one field of a definition, so that a test need not list the others. */
public final class EditedDefinition {
    private EditedDefinition() {}

    /** @param value in its JSON form */
    public static VipDefinition with(VipDefinition definition, String field, Object value) {
        ObjectNode json = (ObjectNode) Json.tree(DefinitionWriter.write(definition));
        json.set(field, Json.tree(value));
        return ((DefinitionReader.Reading.Read) DefinitionReader.read(json)).definition();
    }
}
