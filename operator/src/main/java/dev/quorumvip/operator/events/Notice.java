package dev.quorumvip.operator.events;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * A message to users about a VirtualIP or a Service, which becomes a Kubernetes Event.
 *
 * @param about the object's name
 * @param key two notices about the same object with the same key are the same Event
 * @param warning whether the Event has the type {@code Warning}, otherwise {@code Normal}
 * @param reason one word in CamelCase, such as {@code FailedOver}
 * @param action what was done, in one word
 * @param note the text
 * @param at when it happened
 */
public record Notice(String about, String key, boolean warning, String reason, String action, String note, Instant at) {
    /** The longest note that the API server accepts, in bytes of UTF-8. */
    private static final int NOTE_MAX = 1_024;

    private static final String ELLIPSIS = "…";

    public Notice {
        note = shortened(note.getBytes(StandardCharsets.UTF_8));
    }

    private static String shortened(byte[] utf8) {
        if (utf8.length <= NOTE_MAX) {
            return new String(utf8, StandardCharsets.UTF_8);
        }
        int room = NOTE_MAX - ELLIPSIS.getBytes(StandardCharsets.UTF_8).length;
        CharBuffer text = CharBuffer.allocate(room);
        // The decoder leaves out an incomplete last character, because it expects more input.
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8, 0, room), text, false);
        return text.flip() + ELLIPSIS;
    }
}
