package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Passes if an HTTP request is answered as expected. Redirects are not followed. */
@Tolerant
@ValidationRule(
        value = "!has(self.body) || self.method != 'HEAD'",
        message = "cannot be used with HEAD, because a HEAD response has no body",
        fieldPath = ".body",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "!has(self.tls) || self.scheme == 'HTTPS'",
        message = "has no effect with the scheme HTTP: set scheme to HTTPS",
        fieldPath = ".tls",
        reason = "FieldValueForbidden")
public record HttpCheck(
        @JsonPropertyDescription("The port number, from 1 to 65535.") @Required @Min(1) @Max(65535)
        Integer port,

        @JsonPropertyDescription("The protocol of the request: HTTP or HTTPS.") @Default("HTTP")
        HttpScheme scheme,

        @JsonPropertyDescription("The IP address or host name to connect to.")
        @Default("127.0.0.1")
        @Size(max = 253)
        @ValidationRule(value = Rules.HOST, message = "must be a host name or a unicast IP address")
        String host,

        @JsonPropertyDescription("The request path, including any query string.")
        @Default("/")
        @Size(max = 1024)
        @ValidationRule(
                value = "self.matches('^/[!-\"$-~]*$')",
                message = "must begin with '/' and contain only visible ASCII characters other than '#'")
        String path,

        @JsonPropertyDescription("The request method: GET, HEAD, POST or OPTIONS. The request has no body.")
        @Default("GET")
        HttpMethod method,

        @JsonPropertyDescription("Additional request headers.")
        @Size(max = 16)
        @ValidationRule(
                value = "self.all(h, h.size() <= 64 && h.matches('^[!#$%&\\'*+.^_`|~0-9A-Za-z-]+$'))",
                message = "each name must be a header name of at most 64 characters")
        @ValidationRule(
                value = "self.all(h, self[h].matches('^([!-~]([ -~]*[!-~])?)?$'))",
                message =
                        "each value must be visible ASCII characters and spaces, and must not start or end with a space")
        @ValidationRule(
                value =
                        "self.all(h, !(h.lowerAscii() in ['host', 'connection', 'content-length', 'expect', 'keep-alive', 'te', 'trailer', 'transfer-encoding', 'upgrade']))",
                message =
                        "must not contain Host or connection headers such as Content-Length; to set Host, use hostHeader",
                reason = "FieldValueForbidden")
        @ValidationRule(
                value = "self.all(h, self.exists_one(other, other.lowerAscii() == h.lowerAscii()))",
                message = "two header names differ only in case: remove one of them")
        @ValidationRule(
                value = "self.map(h, h.size() + self[h].size()).sum() <= 8192",
                message = "must be at most 8192 characters in total")
        Map<String, @Size(max = 4096) String> headers,

        @JsonPropertyDescription("The value of the Host header. Default: the check's host and port.")
        @Size(min = 1, max = 255)
        @Nullable
        @ValidationRule(
                value = "self.matches('^[A-Za-z0-9._:\\\\[\\\\]-]+$')",
                message = "must be a host, with or without a port")
        String hostHeader,

        @JsonPropertyDescription(
                "The HTTP status codes that count as success, such as \"204\" or the range \"200-299\".")
        @Default("[\"200-299\"]")
        @Size(min = 1, max = 16)
        @ValidationRule(
                value =
                        "self.all(s, s.matches('^[2-5][0-9]{2}(-[2-5][0-9]{2})?$') && (s.size() == 3 || s.substring(0, 3) <= s.substring(4)))",
                message =
                        "each entry must be a status code from 200 to 599, such as 204, or an ascending range, such as 200-299")
        List<@Size(max = 7) String> statuses,

        @JsonPropertyDescription("Text that must appear in the first 64 KiB of the response body.")
        @Size(min = 1, max = 1024)
        @Nullable
        String body,

        @JsonPropertyDescription("Settings for verifying the server's certificate. Requires the scheme HTTPS.")
        @Nullable
        CheckTls tls) {
    /** What is left out, or null, is the default. */
    public HttpCheck {
        scheme = scheme == null ? HttpScheme.HTTP : scheme;
        host = host == null ? "127.0.0.1" : host;
        path = path == null ? "/" : path;
        method = method == null ? HttpMethod.GET : method;
        headers = headers == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(headers));
        statuses = statuses == null ? List.of("200-299") : List.copyOf(statuses);
    }
}
