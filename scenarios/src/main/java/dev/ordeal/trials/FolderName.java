package dev.ordeal.trials;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Names the folders of a command by time and purpose. */
public final class FolderName {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private FolderName() {}

  public static String of(Instant when, String what) {
    return TIME.format(when) + "-" + what;
  }

  /** {@code wanted}, or if that exists, the same with the first free number: {@code NAME.2}. */
  static Path unused(Path wanted) {
    Path folder = wanted;
    for (int number = 2; Files.exists(folder); number++) {
      folder = wanted.resolveSibling(wanted.getFileName() + "." + number);
    }
    return folder;
  }

  /** Creates {@link #unused}, so that no other process gets the same folder. */
  public static Path create(Path wanted) {
    try {
      Files.createDirectories(wanted.toAbsolutePath().resolveSibling(""));
      return Files.createDirectory(unused(wanted));
    } catch (IOException error) {
      if (error instanceof FileAlreadyExistsException taken
          && Files.isDirectory(Path.of(taken.getFile()))) {
        return create(wanted);
      }
      throw new UncheckedIOException("could not create " + wanted, error);
    }
  }
}
