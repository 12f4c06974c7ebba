package dev.ordeal.environment;

import dev.ordeal.yaml.Located;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** The Prometheus whose alerts a run records. */
public sealed interface AlertSource {
  /**
   * One that Ordeal starts.
   *
   * @param files of rules; they are not read before the start, so that a run can be judged without
   *     them
   * @param interval of scrapes and evaluations
   * @param labels further ones of all targets
   */
  record Started(List<Located<String>> files, Duration interval, SortedMap<String, String> labels)
      implements AlertSource {
    public static Path path(Located<String> file) {
      return Path.of(file.position().file()).resolveSibling(file.value());
    }
  }

  /**
   * The user's own.
   *
   * @param matching the labels that an alert must have to count
   */
  record Existing(URI url, SortedMap<String, String> matching) implements AlertSource {}
}
