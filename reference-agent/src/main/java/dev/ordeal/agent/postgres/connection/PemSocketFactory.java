package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.tls.OutgoingTls;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.postgresql.ssl.WrappedFactory;

/**
 * Connects to PostgreSQL with a client key in any format that libpq accepts; the JDBC driver's
 * default supports only some RSA files. The driver loads this class by name.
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
    boolean verifies = VERIFYING.contains(connection.getProperty("sslmode", ""));
    Path key = file("sslkey", "postgresql.key");
    checkPermissions(key);
    factory =
        OutgoingTls.of(
                Optional.of(file("sslcert", "postgresql.crt")),
                Optional.of(key),
                Optional.ofNullable(connection.getProperty("sslpassword")),
                Optional.of(file("sslrootcert", "root.crt")).filter(_ -> verifies),
                !verifies)
            .getSocketFactory();
    return super.createSocket(plain, host, port, autoClose);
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
