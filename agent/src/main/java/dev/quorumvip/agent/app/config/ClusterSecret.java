package dev.quorumvip.agent.app.config;

import dev.quorumvip.agent.raft.transport.JoinToken;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.files.SmallFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The bytes that all agents of a cluster share. They never appear in a log or message. */
public final class ClusterSecret {

    /** Shorter ones can be guessed: 16 bytes are 128 bits. */
    public static final int MIN_BYTES = 16;

    /** No secret is longer; a larger file is the wrong file. */
    public static final int MAX_BYTES = 4096;

    /** More than the 128 bits that a secret needs. A multiple of three needs no padding in Base64. */
    private static final int GENERATED_BYTES = 24;

    private final byte[] bytes;
    private final @Nullable Path file;

    /**
     * Copies the secret.
     *
     * @throws IllegalArgumentException if it is shorter than {@link #MIN_BYTES}
     */
    public ClusterSecret(byte[] bytes) {
        this(bytes, null);
    }

    private ClusterSecret(byte[] bytes, @Nullable Path file) {
        if (bytes.length < MIN_BYTES) {
            throw new IllegalArgumentException(
                    "holds a secret of " + bytes.length + " bytes, but must hold at least " + MIN_BYTES);
        }
        this.bytes = bytes.clone();
        this.file = file;
    }

    /**
     * Reads a file that holds the secret: its content without white space at both ends, so that an editor's last newline does
     * not make two nodes' secrets differ.
     *
     * @throws IllegalArgumentException with what is wrong with the file
     */
    public static ClusterSecret read(Path file) {
        if (!Files.exists(file)) {
            throw new IllegalArgumentException(file + " does not exist", new NoSuchFileException(file.toString()));
        }
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is not a file");
        }
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + FileErrors.cause(e), e);
        }
        if (content.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    file + " is larger than " + MAX_BYTES + " bytes: check that the path is correct");
        }
        try {
            return new ClusterSecret(trim(content), file);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " " + e.getMessage(), e);
        }
    }

    /** A new secret, as text that neither a shell nor an option parser interprets. */
    public static ClusterSecret generate() {
        byte[] bytes = new byte[GENERATED_BYTES];
        new SecureRandom().nextBytes(bytes);
        return new ClusterSecret(Base64.getUrlEncoder()
                .encodeToString(bytes)
                .replaceFirst("^-", "_")
                .getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * The expiring token that was given in place of a secret, if this is one.
     *
     * @throws IllegalArgumentException if it is a damaged token
     */
    public Optional<JoinToken> asToken() {
        return JoinToken.parse(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** In ISO 8859-1 every byte is a character, and stays what it is. */
    private static byte[] trim(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1)
                .replaceAll("\\A[ \t\n\r]+|[ \t\n\r]+\\z", "")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** What its file has now; the same while that is no secret. */
    public ClusterSecret readAgain() {
        try {
            return file == null ? this : read(file);
        } catch (IllegalArgumentException e) {
            return this;
        }
    }

    /**
     * Whether a file is text with more bytes to it than its letters: a byte-order mark, or the zeros of UTF-16. They count, as
     * all bytes do, and so another file with the same letters is another secret.
     */
    static boolean hasMoreBytesThanLetters(Path file) {
        try {
            byte[] content = SmallFile.read(file);
            byte[] letters = SavedText.decode(content).getBytes(StandardCharsets.UTF_8);
            return letters.length < content.length && new String(letters, StandardCharsets.UTF_8).matches("[\\s!-~]*");
        } catch (IOException e) {
            return false;
        }
    }

    /** A copy of the secret's bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterSecret secret && MessageDigest.isEqual(bytes, secret.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** The length only. */
    @Override
    public String toString() {
        return "ClusterSecret[" + bytes.length + " bytes]";
    }
}
