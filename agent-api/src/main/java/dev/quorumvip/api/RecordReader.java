package dev.quorumvip.api;

import java.io.IOException;
import java.util.Map;

/**
 * Kept for programs that were written against 0.2.0.
 *
 * @deprecated use {@link Json}
 */
@Deprecated(since = "0.3.0")
@SuppressWarnings("InlineMeSuggester")
public final class RecordReader {
    private RecordReader() {}

    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        return Json.read(json, type);
    }

    public static Map<String, String> texts(byte[] json, String object) throws IOException {
        return Json.fields(json, object);
    }
}
