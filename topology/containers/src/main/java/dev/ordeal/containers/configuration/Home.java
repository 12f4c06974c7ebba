package dev.ordeal.containers.configuration;

import dev.ordeal.environment.EnvironmentFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder of the installation, with what runs need outside the jars: the one that the system
 * property {@code ordeal.home} names, else the checkout around the working directory, else a copy
 * from the artifacts in the user's cache.
 */
public final class Home {
  private static final String TEMPLATE = "docker/haproxy.cfg.template";

  /** A file that only Ordeal has: other projects may have a template for HAProxy too. */
  private static final String MARK = "docker/reference-image";

  private Home() {}

  /** The text of the HAProxy template. */
  public static String haproxyTemplate() {
    Path path = folder().resolve(TEMPLATE);
    try {
      return Files.readString(path);
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "cannot read "
              + path
              + "; set the system property ordeal.home to the path of the repository",
          e);
    }
  }

  /** The installation folder. */
  public static Path folder() {
    return checkout().orElseGet(Installation::folder);
  }

  /**
   * Whether the folder was copied from the artifacts, so that {@code docker/setup} may not have run
   * there yet.
   */
  public static boolean isLaidOut() {
    return checkout().isEmpty();
  }

  private static Optional<Path> checkout() {
    String given = System.getProperty("ordeal.home");
    return given == null ? around(Path.of("").toAbsolutePath()) : Optional.of(Path.of(given));
  }

  /** The nearest checkout, from {@code folder} upwards. */
  static Optional<Path> around(Path folder) {
    return Stream.iterate(folder, above -> above != null, Path::getParent)
        .filter(above -> Files.exists(above.resolve(MARK)))
        .findFirst();
  }
}
