package dev.ordeal.agent.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS of a client. */
public final class OutgoingTls {
  private OutgoingTls() {}

  /**
   * @param certificate a chain that may contain the key too; presented if the server requests it
   * @param authorities the authorities that the server's certificate must be signed by; those of
   *     the JVM if absent
   * @param insecure whether any certificate is accepted, for any host name
   * @throws IOException when a file cannot be read or has the wrong content
   */
  public static SSLContext of(
      Optional<Path> certificate,
      Optional<Path> key,
      Optional<String> keyPassword,
      Optional<Path> authorities,
      boolean insecure)
      throws IOException {
    return of(
        certificate,
        key,
        keyPassword,
        insecure ? ServerTrust.ofAnyServer() : ServerTrust.of(authorities, List.of()));
  }

  /** As above, with {@code trust} deciding on the server's certificate. */
  public static SSLContext of(
      Optional<Path> certificate,
      Optional<Path> key,
      Optional<String> keyPassword,
      TrustManager trust)
      throws IOException {
    try {
      KeyManager @Nullable [] own = null;
      if (certificate.isPresent()) {
        own = PemFiles.keyManagers(certificate.get(), key, keyPassword);
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(own, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("could not load the TLS certificate or key: " + e.getMessage(), e);
    }
  }
}
