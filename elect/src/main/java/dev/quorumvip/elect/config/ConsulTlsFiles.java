package dev.quorumvip.elect.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The TLS settings for requests to Consul, from the environment variables of Consul's own tools.
 *
 * @param caFile trusted CA certificates in PEM. Without this and {@code caPath}, the system's are trusted
 * @param caPath a directory of such files
 * @param certificate this client's certificate. {@code key} belongs to it
 * @param serverName the name in the server's certificate, if it differs from the address
 * @param verify whether to check the server's certificate
 */
public record ConsulTlsFiles(
        Optional<Path> caFile,
        Optional<Path> caPath,
        Optional<Path> certificate,
        Optional<Path> key,
        Optional<String> serverName,
        boolean verify) {}
