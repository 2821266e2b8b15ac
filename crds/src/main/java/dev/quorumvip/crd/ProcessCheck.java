package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** Passes while a process with this name runs on the node. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProcessCheck(
        @JsonPropertyDescription("The process name, as shown by 'ps -e'. Only the first 15 characters are compared.")
        @Required
        @Size(max = 255)
        @ValidationRule(
                value = "self.matches('^[!-.0-~][ -.0-~]*$')",
                message = "must be a process name as 'ps -e' shows it, without a path")
        String name) {}
