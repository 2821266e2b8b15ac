/**
 * Authenticates agents and the operator with certificates from the installation's own CA.
 *
 * <p>Start at {@link dev.quorumvip.tls.TlsIdentity}. It reads a certificate, its key and the CA from PEM files, reloads
 * them when they change, and provides the TLS managers and contexts. A certificate's {@link dev.quorumvip.tls.TlsRole},
 * a DNS name among its subject alternative names, determines its permissions. Host names and addresses are not
 * verified, because they can change, and the CA signs only for this installation.
 */
@NullMarked
package dev.quorumvip.tls;

import org.jspecify.annotations.NullMarked;
