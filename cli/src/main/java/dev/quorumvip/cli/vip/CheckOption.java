package dev.quorumvip.cli.vip;

import dev.quorumvip.agent.model.definition.ScalarText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The short form of a health check: {@code NAME=URL}, {@code NAME=listening:PORT} or {@code NAME=process:PROGRAM}, with the
 * default timing and thresholds.
 *
 * @param json the check as it appears in a VIP definition
 */
record CheckOption(Map<String, Object> json) {
    CheckOption asRole() {
        Map<String, Object> check = new LinkedHashMap<>(json);
        check.put("role", true);
        return new CheckOption(check);
    }

    /** Parses the option. The agent validates the values. */
    static final class Converter implements ITypeConverter<CheckOption> {
        private static final Set<String> SCHEMES = Set.of("http", "https", "tcp");
        private static final Pattern LISTENING =
                Pattern.compile("(?i)listening:(?://)?(?:(.*):)?([0-9]{1,9})(?:/([a-z]+))?");
        private static final Pattern PROCESS = Pattern.compile("(?i)process:(?://)?(.+)");

        @Override
        public CheckOption convert(String text) {
            int equals = text.indexOf('=');
            String name = ScalarText.trim(text.substring(0, Math.max(equals, 0)));
            String what = equals < 1 ? "" : ScalarText.trim(text.substring(equals + 1));
            Matcher listening = LISTENING.matcher(what);
            if (listening.matches()) {
                return of(name, "listening", socket(listening));
            }
            Matcher process = PROCESS.matcher(what);
            if (process.matches()) {
                return of(name, "process", Map.of("name", process.group(1)));
            }
            try {
                URI uri = new URI(what).parseServerAuthority();
                String scheme = ScalarText.word(String.valueOf(uri.getScheme()));
                if (SCHEMES.contains(scheme) && uri.getPort() != -1 && uri.getUserInfo() == null) {
                    return of(name, scheme.equals("tcp") ? "tcp" : "http", target(uri, scheme));
                }
            } catch (URISyntaxException e) {
                // Fall through to the common error message.
            }
            throw new TypeConversionException("'" + text
                    + "' is not a valid health check. A URL must include a port number. "
                    + "Examples: primary=http://127.0.0.1:8008/primary, "
                    + "db=tcp://127.0.0.1:5432, web=listening:443, proxy=process:haproxy");
        }

        private static CheckOption of(String name, String kind, Map<String, Object> target) {
            Map<String, Object> check = new LinkedHashMap<>();
            check.put("name", name);
            check.put(kind, target);
            return new CheckOption(check);
        }

        private static Map<String, Object> socket(Matcher listening) {
            Map<String, Object> socket = new LinkedHashMap<>();
            socket.put("port", Integer.parseInt(listening.group(2)));
            if (listening.group(3) != null) {
                socket.put("protocol", listening.group(3));
            }
            if (listening.group(1) != null && !listening.group(1).isEmpty()) {
                socket.put("address", listening.group(1));
            }
            return socket;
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
