package dev.quorumvip.cli.service;

import dev.quorumvip.files.WholeFile;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The certificate with which a witness joins the static Pods of a control plane. Each part is PEM. */
public record WitnessCertificate(String certificate, String key, String authorities) {
    /** PEM has no such character. */
    private static final String SEPARATOR = "\0";

    /** Where a witness keeps it, beside its configuration. */
    static TlsFiles filesIn(Path directory) {
        return new TlsFiles(
                directory.resolve("control-plane.crt"),
                directory.resolve("control-plane.key"),
                directory.resolve("control-plane-ca.crt"));
    }

    public static WitnessCertificate read(TlsFiles files) throws IOException {
        return new WitnessCertificate(
                Files.readString(files.certificate()),
                Files.readString(files.key()),
                Files.readString(files.authorities()));
    }

    /** Reads the three parts from one word in Base64. Empty unless an agent could use the result. */
    public static Optional<WitnessCertificate> decode(String encoded) throws IOException {
        String[] parts;
        try {
            parts = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(SEPARATOR, -1);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        return of(List.of(parts));
    }

    /** Empty unless an agent could use these three parts. */
    public static Optional<WitnessCertificate> of(List<String> parts) throws IOException {
        if (parts.size() != 3) {
            return Optional.empty();
        }
        WitnessCertificate decoded = new WitnessCertificate(parts.get(0), parts.get(1), parts.get(2));
        return decoded.isUsable() ? Optional.of(decoded) : Optional.empty();
    }

    private boolean isUsable() throws IOException {
        Path scratch = Files.createTempDirectory("quorumvip");
        try {
            TlsFiles files = filesIn(scratch);
            write(files, draft -> {});
            TlsIdentity.open(files, Optional.of(TlsRole.AGENT), InstantSource.system(), new TlsIdentity.Listener() {})
                    .close();
            return true;
        } catch (TlsFilesException e) {
            return false;
        } finally {
            WholeFile.deleteTree(scratch);
        }
    }

    /** Only the files' owner can read them. */
    void write(TlsFiles files, WholeFile.Access owner) throws IOException {
        WholeFile.write(files.certificate(), certificate.getBytes(StandardCharsets.UTF_8), owner);
        WholeFile.write(files.key(), key.getBytes(StandardCharsets.UTF_8), owner);
        WholeFile.write(files.authorities(), authorities.getBytes(StandardCharsets.UTF_8), owner);
    }

    /** Leaves the key out. */
    @Override
    public String toString() {
        return "WitnessCertificate";
    }
}
