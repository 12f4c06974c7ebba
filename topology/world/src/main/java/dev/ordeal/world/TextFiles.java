package dev.ordeal.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Ordeal's own files and resources. A failure is an {@link UncheckedIOException} with the path. */
public final class TextFiles {
  private TextFiles() {}

  /** The text of a resource beside {@code owner}. */
  public static String resource(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return new String(
          requireNonNull(in, name + " is not on the class path").readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + name, e);
    }
  }

  /** Invalid UTF-8 is replaced. */
  public static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + file, e);
    }
  }

  /** As {@link AtomicFile#save}, and creates the folder. */
  public static Path save(Path file, String text) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      return AtomicFile.save(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException("could not write " + file, e);
    }
  }

  /** The files in {@code folder} and below whose names end with {@code suffix}, sorted. */
  public static List<Path> below(Path folder, String suffix) {
    try (var files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + folder, e);
    }
  }
}
