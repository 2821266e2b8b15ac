package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.definition.ScalarText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A health check in short: {@code NAME=URL}, with the usual times and thresholds.
 *
 * @param json as a definition has it
 */
record CheckOption(Map<String, Object> json) {
    /** Reads the option. What is wrong with the values themselves the agent says. */
    static final class Converter implements ITypeConverter<CheckOption> {
        private static final Set<String> SCHEMES = Set.of("http", "https", "tcp");

        @Override
        public CheckOption convert(String text) {
            int equals = text.indexOf('=');
            try {
                URI uri = new URI(equals < 1 ? "" : ScalarText.trim(text.substring(equals + 1))).parseServerAuthority();
                String scheme = ScalarText.word(String.valueOf(uri.getScheme()));
                if (SCHEMES.contains(scheme) && uri.getPort() != -1 && uri.getUserInfo() == null) {
                    Map<String, Object> check = new LinkedHashMap<>();
                    check.put("name", ScalarText.trim(text.substring(0, equals)));
                    check.put(scheme.equals("tcp") ? "tcp" : "http", target(uri, scheme));
                    return new CheckOption(check);
                }
            } catch (URISyntaxException e) {
                // Falls through to the one message for every wrong form.
            }
            throw new TypeConversionException("'" + text
                    + "' is not NAME=URL with a port, such as primary=http://127.0.0.1:8008/primary or"
                    + " db=tcp://127.0.0.1:5432");
        }

        private static Map<String, Object> target(URI uri, String scheme) {
            Map<String, Object> target = new LinkedHashMap<>();
            boolean tcp = scheme.equals("tcp");
            if (!tcp) {
                target.put("scheme", scheme);
            }
            target.put("host", uri.getHost().replaceAll("[\\[\\]]", ""));
            target.put("port", uri.getPort());
            if (!tcp && !uri.getRawPath().isEmpty()) {
                target.put("path", uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
            }
            return target;
        }
    }
}
