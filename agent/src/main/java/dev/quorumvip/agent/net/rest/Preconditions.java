package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.Headers;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.api.ProblemReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The headers {@code If-Match} and {@code If-None-Match} (RFC 9110 §13.1). A virtual IP's entity tag is its revision. */
record Preconditions(@Nullable String ifMatch, @Nullable String ifNoneMatch) {
    private static final String IF_MATCH = "If-Match";
    private static final String IF_NONE_MATCH = "If-None-Match";
    private static final int MOST_TAGS = 16;

    /** A revision is also accepted without quotes, because shells easily strip them. */
    private static final Pattern REVISION = Pattern.compile("(\"?)([1-9][0-9]{0,17})\\1");

    private static final Pattern ENTITY_TAG = Pattern.compile("(W/)?\"[^\"]*\"");

    /** Represents a weak or foreign tag, which matches nothing. */
    private static final long NO_REVISION = 0;

    static Preconditions of(Headers request) {
        return new Preconditions(joined(request.get(IF_MATCH)), joined(request.get(IF_NONE_MATCH)));
    }

    private static @Nullable String joined(@Nullable List<String> lines) {
        return lines == null ? null : String.join(",", lines).strip();
    }

    static String entityTag(long revision) {
        return "\"" + revision + "\"";
    }

    /** The condition on this virtual IP; empty if the request has none. */
    Optional<ExpectVip> on(String vip) throws InvalidRequestException {
        if (ifNoneMatch != null) {
            if (ifMatch != null || !ifNoneMatch.equals("*")) {
                throw invalid(IF_NONE_MATCH, "must be *, and cannot be combined with 'If-Match'");
            }
            return Optional.of(new ExpectVip(vip, false, List.of()));
        }
        if (ifMatch == null) {
            return Optional.empty();
        }
        List<Long> revisions = new ArrayList<>();
        if (!ifMatch.equals("*")) {
            for (String tag : ifMatch.split(",", MOST_TAGS)) {
                revisions.add(revision(tag.strip()));
            }
        }
        return Optional.of(new ExpectVip(vip, true, revisions));
    }

    private static long revision(String tag) throws InvalidRequestException {
        Matcher revision = REVISION.matcher(tag);
        if (revision.matches()) {
            return Long.parseLong(revision.group(2));
        }
        if (ENTITY_TAG.matcher(tag).matches()) {
            return NO_REVISION;
        }
        throw invalid(IF_MATCH, "must be *, or up to " + MOST_TAGS + " ETags of the virtual IP, such as \"7\"");
    }

    /** Rejects any condition, for a route without entity tags. A condition must not be ignored silently. */
    void refuse() throws InvalidRequestException {
        if (ifMatch != null || ifNoneMatch != null) {
            throw invalid(
                    ifMatch != null ? IF_MATCH : IF_NONE_MATCH, "works only with PUT and DELETE on /v1/vips/{name}");
        }
    }

    private static InvalidRequestException invalid(String header, String rule) {
        return new InvalidRequestException(header, ProblemReason.INVALID_VALUE, "'" + header + "' " + rule);
    }
}
