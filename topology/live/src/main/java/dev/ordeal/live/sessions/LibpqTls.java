package dev.ordeal.live.sessions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.util.PSQLException;

/**
 * Makes the JDBC driver verify a server as libpq does: whenever there is a root certificate, in any
 * {@code sslmode}. The driver loads this class by its name.
 */
public final class LibpqTls extends LibPQFactory {
  public LibpqTls(Properties properties) throws PSQLException {
    super(verifying(properties));
  }

  private static Properties verifying(Properties given) {
    var all = new Properties(given);
    all.setProperty("sslmode", "verify-ca");
    return all;
  }

  /**
   * Completes the driver's properties with libpq's defaults.
   *
   * @param folder the user's {@code .postgresql}
   * @throws IllegalArgumentException if the driver would verify less than libpq
   */
  static void configure(Map<String, String> properties, Path folder) {
    if (properties.remove("sslrootcert", "system")) {
      if (!properties.computeIfAbsent("sslmode", _ -> "verify-full").equals("verify-full")) {
        throw new IllegalArgumentException("sslrootcert=system needs sslmode=verify-full");
      }
      properties.put("sslfactory", DefaultJavaSSLFactory.class.getName());
      return;
    }
    String root =
        properties.computeIfAbsent("sslrootcert", _ -> folder.resolve("root.crt").toString());
    if (Files.exists(Path.of(root)) && !"disable".equals(properties.get("sslmode"))) {
      if (Files.exists(folder.resolve("root.crl"))) {
        throw new IllegalArgumentException(
            "the revocation list " + folder.resolve("root.crl") + " is not supported");
      }
      properties.put("sslfactory", LibpqTls.class.getName());
    }
    Map.of("sslcert", "postgresql.crt", "sslkey", "postgresql.key")
        .forEach((key, name) -> {
          if (Files.exists(folder.resolve(name))) {
            properties.putIfAbsent(key, folder.resolve(name).toString());
          }
        });
  }
}
