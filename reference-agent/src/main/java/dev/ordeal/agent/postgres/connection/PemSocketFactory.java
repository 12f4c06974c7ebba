package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.tls.OutgoingTls;
import dev.ordeal.agent.tls.ServerTrust;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import javax.net.ssl.TrustManager;
import org.postgresql.ssl.WrappedFactory;

/**
 * Uses the files for TLS as libpq does (PostgreSQL documentation, "SSL Support"). The JDBC driver's
 * default reads only some RSA keys and no revocation lists, and verifies nothing with {@code
 * sslmode=require}. The driver loads this class by name.
 */
public final class PemSocketFactory extends WrappedFactory {
  private static final Set<String> VERIFYING = Set.of("verify-ca", "verify-full");

  /** Forbidden permissions of a key file; the group may read one owned by root. */
  private static final int FORBIDDEN_MODE = 077;

  private static final int FORBIDDEN_MODE_OF_ROOT = 037;

  private final Properties connection;

  /**
   * Reads no file: the driver reports errors only when it connects.
   *
   * @param connection libpq's option names; files default to libpq's paths
   */
  public PemSocketFactory(Properties connection) {
    this.connection = connection;
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    Optional<Path> certificate =
        Optional.of(file("sslcert", "postgresql.crt")).filter(Files::exists);
    Path key = file("sslkey", "postgresql.key");
    if (certificate.isPresent()) {
      checkPermissions(key);
    }
    factory =
        OutgoingTls.of(
                certificate,
                Optional.of(key),
                Optional.ofNullable(connection.getProperty("sslpassword")),
                trust())
            .getSocketFactory();
    return super.createSocket(plain, host, port, autoClose);
  }

  /**
   * Below {@code require}, libpq continues without TLS when a certificate fails the check, so
   * checking it would only remove the encryption. The driver compares the host name.
   */
  private TrustManager trust() throws IOException {
    if ("system".equals(connection.getProperty("sslrootcert"))) {
      return ServerTrust.of(Optional.empty(), List.of());
    }
    String mode = connection.getProperty("sslmode", "");
    Path root = file("sslrootcert", "root.crt");
    return VERIFYING.contains(mode) || (mode.equals("require") && Files.exists(root))
        ? ServerTrust.of(Optional.of(root), revocationLists())
        : ServerTrust.ofAnyServer();
  }

  /**
   * A file that does not exist is ignored; a directory must have lists, named as by {@code openssl
   * rehash}.
   */
  private List<Path> revocationLists() throws IOException {
    List<Path> lists = new ArrayList<>();
    String directory = connection.getProperty("sslcrldir");
    if (directory != null) {
      try (var files = Files.newDirectoryStream(Path.of(directory), "????????.r[0-9]*")) {
        files.forEach(lists::add);
      }
      if (lists.isEmpty()) {
        throw new IOException(
            "sslcrldir " + directory + " has no revocation list; run openssl rehash on it");
      }
    }
    if (directory == null || connection.containsKey("sslcrl")) {
      Optional.of(file("sslcrl", "root.crl")).filter(Files::exists).ifPresent(lists::add);
    }
    return lists;
  }

  private Path file(String name, String defaultName) {
    String configured = connection.getProperty(name);
    return configured == null
        ? Path.of(System.getProperty("user.home"), ".postgresql", defaultName)
        : Path.of(configured);
  }

  /** Rejects a key that others can read, as libpq and the driver do. */
  private static void checkPermissions(Path key) throws IOException {
    int mode = (Integer) Files.getAttribute(key, "unix:mode");
    boolean ownedByRoot = Files.getAttribute(key, "unix:uid").equals(0);
    if ((mode & (ownedByRoot ? FORBIDDEN_MODE_OF_ROOT : FORBIDDEN_MODE)) != 0) {
      throw new IOException(
          "private key file " + key + " has group or world access; run chmod 600 on it");
    }
  }
}
