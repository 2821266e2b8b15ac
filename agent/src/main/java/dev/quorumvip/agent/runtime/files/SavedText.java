package dev.quorumvip.agent.runtime.files;

import dev.quorumvip.files.SmallFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads the files that people write for this program: UTF-8, or UTF-16 with a byte-order mark. */
public final class SavedText {
    public static final char UNREADABLE = '\uFFFD';
    public static final String NOT_UTF8 = "is not UTF-8: save the file as UTF-8";

    private SavedText() {}

    /** @throws UnreadableTextException if the file has another encoding, or is not text */
    public static String read(Path file) throws IOException {
        return decode(SmallFile.read(file));
    }

    /** The text in these bytes, without a byte-order mark. */
    public static String decode(byte[] content) throws IOException {
        Charset charset = charset(content);
        String text = new String(content, charset);
        if (!Arrays.equals(text.getBytes(charset), content)) {
            throw new UnreadableTextException(lineAt(text, text.indexOf(UNREADABLE)), NOT_UTF8);
        }
        return plain(text);
    }

    /** Like {@link #read}, but puts {@link #UNREADABLE} for wrong bytes. For another program's file, whose comments may have any. */
    public static String readLeniently(Path file) throws IOException {
        byte[] content = SmallFile.read(file);
        return plain(new String(content, charset(content)));
    }

    /** The charset that the byte-order mark names, and UTF-8 without one. */
    private static Charset charset(byte[] content) throws IOException {
        try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(content))) {
            int unused = reader.read(new char[0]);
            return Charset.forName(reader.getEncoding());
        }
    }

    private static String plain(String text) throws UnreadableTextException {
        int zero = text.indexOf('\0');
        if (zero >= 0) {
            throw new UnreadableTextException(
                    lineAt(text, zero),
                    "is not text, or is UTF-16 without a byte-order mark: check the path, and save the file as UTF-8");
        }
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Counted from 1. */
    static int lineAt(String text, int index) {
        return Math.toIntExact((text.substring(0, index) + ".").lines().count());
    }
}
