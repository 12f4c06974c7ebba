package dev.ordeal.cli.options;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks before a run whether its output can be written. */
public final class OutputFolder {
  private OutputFolder() {}

  /**
   * Why {@code folder}, which may not exist yet, cannot be used; empty if it can.
   *
   * @param option the option that names it
   */
  public static Optional<String> problem(String option, Path folder) {
    Path existing = folder.toAbsolutePath().normalize();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if (!Files.isDirectory(existing)) {
      return Optional.of(option + ": " + existing + " is a file; expected a folder");
    }
    return Files.isWritable(existing)
        ? Optional.empty()
        : Optional.of(
            option
                + ": cannot write to "
                + existing
                + ": permission denied; choose another folder");
  }
}
