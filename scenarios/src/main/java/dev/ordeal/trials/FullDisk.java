package dev.ordeal.trials;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Thrown when the disk has no room for Ordeal's output. This ends a whole series, since no further
 * trial could be recorded, and it says nothing about the environment.
 */
public final class FullDisk extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Java has no error code, only the text of ENOSPC or EDQUOT. */
  private static final Pattern REASON =
      Pattern.compile("No space left on device|Dis[ck] quota exceeded");

  /** No run fits into less. */
  private static final long LEAST_BYTES = 256 << 10;

  private FullDisk(String what, Throwable cause) {
    super("the disk is full (" + what + "); free some space and run the command again", cause);
  }

  /** Empty unless a full disk is among the causes of {@code failure}. */
  public static Optional<FullDisk> in(Throwable failure) {
    String action = "";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof FullDisk known) {
        return Optional.of(known);
      }
      if (cause instanceof IOException && REASON.matcher(message).find()) {
        return Optional.of(new FullDisk(action + message, failure));
      }
      action = cause instanceof UncheckedIOException ? message + ": " : "";
    }
    return Optional.empty();
  }

  /**
   * The same, also if the failure has other words, as in another language, and {@code folder} has
   * no room.
   */
  static Optional<FullDisk> in(Throwable failure, Path folder) {
    File disk = folder.toFile();
    return in(failure)
        .or(() ->
            disk.getTotalSpace() > 0 && disk.getUsableSpace() < LEAST_BYTES
                ? Optional.of(
                    new FullDisk(
                        "no space left in " + folder + ": " + FailureText.of(failure), failure))
                : Optional.empty());
  }
}
