package dev.quorumvip.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file that a user has named. The path may be that of a log or a device by mistake, so the size is limited. */
public final class SmallFile {
    /** Enough for any configuration. */
    public static final int MOST_BYTES = 3 << 20;

    private SmallFile() {}

    public static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in);
        }
    }

    /** @throws IOException also if there are more than {@link #MOST_BYTES} */
    public static byte[] read(InputStream in) throws IOException {
        return read(in, MOST_BYTES);
    }

    public static byte[] read(InputStream in, int mostBytes) throws IOException {
        byte[] content = in.readNBytes(mostBytes + 1);
        if (content.length > mostBytes) {
            throw new IOException("it is larger than " + (mostBytes >> 20) + " MiB. Check that the path is correct");
        }
        return content;
    }
}
