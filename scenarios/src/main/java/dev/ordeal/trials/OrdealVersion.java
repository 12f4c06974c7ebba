package dev.ordeal.trials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The version of this Ordeal: that of its artifact and, in a checkout or a release, the commit,
 * since builds of many commits have the same version.
 */
public final class OrdealVersion {
  /** The name of Ordeal among the versions of a run. */
  public static final String NAME = "ordeal";

  private static final int SHOWN = 12;
  private static final String TEXT =
      describe(
          Objects.requireNonNullElse(
              OrdealVersion.class.getPackage().getImplementationVersion(), "built from source"),
          Optional.ofNullable(System.getProperty("ordeal.home"))
              .flatMap(home -> commit(Path.of(home, ".git"))));

  private OrdealVersion() {}

  /** {@code 1.0.0, commit 2ac3f9960b1d}. */
  public static String text() {
    return TEXT;
  }

  /** {@code 1.0.0}. */
  public static String release() {
    return TEXT.replaceFirst(",.*", "");
  }

  static SortedMap<String, String> asEntry() {
    var versions = new TreeMap<String, String>();
    versions.put(NAME, TEXT);
    return versions;
  }

  /** Describes a build, which a release names VERSION+COMMIT. */
  static String describe(String build, Optional<String> checkedOut) {
    String[] parts = build.split("\\+", 2);
    return parts[0]
        + (parts.length > 1 ? shortened(parts[1]) : checkedOut)
            .map(commit -> ", commit " + commit)
            .orElse("");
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
