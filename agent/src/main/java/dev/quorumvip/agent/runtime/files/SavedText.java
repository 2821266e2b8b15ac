package dev.quorumvip.agent.runtime.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Text as people save it: with or without a byte-order mark, in UTF-8 or UTF-16, with a no-break space from a web page. All files
 * that people write for this program are read here.
 */
public final class SavedText {
    private static final char MARK = '\uFEFF';

    private SavedText() {}

    /**
     * Reads a file.
     *
     * @throws UnreadableTextException if it is in a legacy code page, or no text at all
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /**
     * Reads a file of a program that works on bytes, so that it may be in a legacy code page: what is not UTF-8 is read as Latin-1.
     *
     * @throws UnreadableTextException if it is no text at all
     */
    public static String decodeAnyEncoding(byte[] content) throws UnreadableTextException {
        if (utf16(content).isPresent()) {
            return decode(content);
        }
        ByteBuffer in = ByteBuffer.wrap(content);
        CharBuffer out = CharBuffer.allocate(content.length);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) Byte.toUnsignedInt(in.get()));
        }
        return plain(out.flip().toString());
    }

    /** The text in these bytes, without a byte-order mark. */
    public static String decode(byte[] content) throws UnreadableTextException {
        Charset charset = utf16(content).orElse(StandardCharsets.UTF_8);
        ByteBuffer in = ByteBuffer.wrap(content);
        CharBuffer out = CharBuffer.allocate(content.length);
        boolean whole = !charset.newDecoder().decode(in, out, true).isError();
        String text = out.flip().toString();
        if (!whole) {
            throw new UnreadableTextException(lineAt(text, text.length()), "is not UTF-8: save the file as UTF-8");
        }
        return plain(text);
    }

    private static String plain(String text) throws UnreadableTextException {
        int control = text.indexOf('\0');
        if (control >= 0) {
            throw new UnreadableTextException(lineAt(text, control), "is not text: check that the path is correct");
        }
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /** Whether it is UTF-16, by its byte-order mark, or by the zero that is half of each Latin letter. */
    public static Optional<Charset> utf16(byte[] content) {
        if (content.length < 2 || content.length % 2 != 0) {
            return Optional.empty();
        }
        int first = ((content[0] & 0xff) << 8) | (content[1] & 0xff);
        if (first == MARK || (first > 0 && first < 0x80)) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        int swapped = Character.reverseBytes((char) first);
        return swapped == MARK || (swapped > 0 && swapped < 0x80)
                ? Optional.of(StandardCharsets.UTF_16LE)
                : Optional.empty();
    }

    /** Counted from 1. */
    public static int lineAt(String text, int index) {
        return 1
                + (int) text.substring(0, index)
                        .replace("\r\n", "\n")
                        .chars()
                        .filter(c -> c == '\n' || c == '\r')
                        .count();
    }
}
