package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** How the server of an HTTPS check must prove who it is; without anything, to the node's trusted authorities. */
@Tolerant
@ValidationRule(
        value = "!(has(self.ca) && self.skipVerify)",
        message = "cannot be used with skipVerify: remove one of the two fields",
        fieldPath = ".ca",
        reason = "FieldValueForbidden")
public record CheckTls(
        @JsonPropertyDescription("The CA certificates to trust, in PEM format. Default: the system's CA certificates.")
        @Size(max = 32768)
        @Nullable
        @ValidationRule(
                value = "self.contains('-----BEGIN CERTIFICATE-----') && self.contains('-----END CERTIFICATE-----')",
                message = "must be certificates in PEM format, starting with -----BEGIN CERTIFICATE-----")
        String ca,

        @JsonPropertyDescription(
                "The host name that the server's certificate must contain. The check also sends this name as SNI. Default: the check's host.")
        @Size(min = 1, max = 253)
        @Nullable
        @ValidationRule(value = Rules.HOST_NAME, message = "must be a host name")
        String serverName,

        @JsonPropertyDescription("If true, the check accepts any server certificate. Cannot be used together with ca.")
        @Default("false")
        Boolean skipVerify) {
    /** What is left out, or null, is the default. */
    public CheckTls {
        skipVerify = skipVerify != null && skipVerify;
    }
}
