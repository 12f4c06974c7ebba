package dev.ordeal.trials;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The version of this Ordeal: that of its artifact and, in a checkout, the commit, since builds of
 * many commits have the same version.
 */
public final class OrdealVersion {
  /** The name of Ordeal among the versions of a run. */
  public static final String NAME = "ordeal";

  private static final String ARTIFACT =
      "/META-INF/maven/dev.ordeal/ordeal-scenarios/pom.properties";
  private static final int SHOWN = 12;
  private static final String TEXT =
      artifact().orElse("built from source")
          + Optional.ofNullable(System.getProperty("ordeal.home"))
              .flatMap(home -> commit(Path.of(home, ".git")))
              .map(commit -> ", commit " + commit)
              .orElse("");

  private OrdealVersion() {}

  /** {@code 0.1.0, commit 2ac3f9960b1d}. */
  public static String text() {
    return TEXT;
  }

  static SortedMap<String, String> asEntry() {
    var versions = new TreeMap<String, String>();
    versions.put(NAME, TEXT);
    return versions;
  }

  private static Optional<String> artifact() {
    try (InputStream in = OrdealVersion.class.getResourceAsStream(ARTIFACT)) {
      if (in == null) {
        return Optional.empty();
      }
      var properties = new Properties();
      properties.load(in);
      return Optional.ofNullable(properties.getProperty("version"));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** The checked-out commit of the repository {@code git}; empty if it is unknown. */
  static Optional<String> commit(Path git) {
    try {
      String head = Files.readString(git.resolve("HEAD")).strip();
      if (!head.startsWith("ref: ")) {
        return shortened(head);
      }
      String branch = head.substring("ref: ".length());
      if (Files.isRegularFile(git.resolve(branch))) {
        return shortened(Files.readString(git.resolve(branch)).strip());
      }
      try (Stream<String> packed = Files.lines(git.resolve("packed-refs"))) {
        return packed
            .filter(line -> line.endsWith(" " + branch))
            .findFirst()
            .flatMap(OrdealVersion::shortened);
      }
    } catch (IOException | RuntimeException noRepository) {
      return Optional.empty();
    }
  }

  private static Optional<String> shortened(String commit) {
    return commit.matches("[0-9a-f]{40}.*")
        ? Optional.of(commit.substring(0, SHOWN))
        : Optional.empty();
  }
}
