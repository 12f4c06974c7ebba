package dev.ordeal.containers.configuration;

import dev.ordeal.environment.EnvironmentFailed;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The installation folder in the artifact {@code ordeal-images}: {@code docker/}, and the jars of
 * the reference agent for its image. Copied to the user's cache once per process.
 */
final class Installation {
  private static final String FOLDER = "/dev/ordeal/installation";
  private static final String KNOWN_FILE = FOLDER + "/docker/reference-image";

  private static @Nullable Path copied;

  private Installation() {}

  static synchronized Path folder() {
    Path folder = copied;
    if (folder == null) {
      folder = copy();
      copied = folder;
    }
    return folder;
  }

  private static Path copy() {
    URL known = Installation.class.getResource(KNOWN_FILE);
    if (known == null) {
      throw new EnvironmentFailed(
          "could not find Ordeal's docker folder; add the artifact ordeal-images to the class path,"
              + " or set the system property ordeal.home to the path of the repository");
    }
    try {
      var cache = new VersionedCache(CacheFolder.find());
      if (known.openConnection() instanceof JarURLConnection connection) {
        // A private file system: other code may close the shared one of the jar.
        Path jar = Path.of(connection.getJarFileURL().toURI());
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
          return cache.keep(files.getPath(FOLDER));
        }
      }
      return cache.keep(Path.of(URI.create(known.toString())).resolve("../..").normalize());
    } catch (IOException | URISyntaxException e) {
      throw new EnvironmentFailed(
          "could not unpack " + known + " to the cache folder (XDG_CACHE_HOME): " + e, e);
    }
  }
}
