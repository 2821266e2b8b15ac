package dev.quorumvip.agent.app.config;

import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The three files of TLS: all or none, and each with what the others need. */
final class TlsRules {
    private static final List<ConfigKey> KEYS =
            List.of(ConfigKey.TLS_CERT_FILE, ConfigKey.TLS_KEY_FILE, ConfigKey.TLS_CA_FILE);

    private TlsRules() {}

    static Optional<TlsFiles> read(SettingReader reader) {
        List<ConfigKey> given = KEYS.stream().filter(reader::isGiven).toList();
        if (given.isEmpty()) {
            return Optional.empty();
        }
        List<Path> paths = KEYS.stream()
                .flatMap(key -> reader.one(key, ValueSyntax::path).stream())
                .toList();
        KEYS.stream()
                .filter(key -> !given.contains(key))
                .forEach(key -> reader.problem(
                        key,
                        "is required with " + given.getFirst().yaml()
                                + ": TLS needs a certificate, a key and a CA file"));
        if (paths.size() < KEYS.size()) {
            return Optional.empty();
        }
        TlsFiles files = new TlsFiles(paths.get(0), paths.get(1), paths.get(2));
        try (TlsIdentity identity = TlsIdentity.open(
                files, Optional.of(TlsRole.AGENT), InstantSource.system(), new TlsIdentity.Listener() {})) {
            warn(reader, files, identity);
            return Optional.of(files);
        } catch (TlsFilesException e) {
            reader.problem(
                    switch (e.part()) {
                        case CERTIFICATE -> ConfigKey.TLS_CERT_FILE;
                        case KEY -> ConfigKey.TLS_KEY_FILE;
                        case AUTHORITIES -> ConfigKey.TLS_CA_FILE;
                    },
                    String.valueOf(e.getMessage()),
                    e);
            return Optional.empty();
        }
    }

    private static void warn(SettingReader reader, TlsFiles files, TlsIdentity identity) {
        if (!identity.expires().isAfter(Instant.now())) {
            reader.warn(
                    ConfigKey.TLS_CERT_FILE,
                    files.certificate() + " expired at " + identity.expires()
                            + ": replace the certificate, because other agents reject it");
        }
        reader.checkSecrecy(ConfigKey.TLS_KEY_FILE, files.key().toString());
    }
}
