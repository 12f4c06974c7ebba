package dev.ordeal.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads a hand-written text file: UTF-8, or the encoding of its byte order mark. Without a mark no
 * other encoding is guessed, since the same byte is a different letter in each.
 */
public final class TextFile {
  private static final int LARGEST_MEGABYTES = 32;

  private TextFile() {}

  /** The text of {@code file}; empty, with the problem noted, if it cannot be read. */
  public static Optional<String> read(Path file, Problems problems) {
    Position start = new Position(file.toString(), 1, 1);
    if (Files.isDirectory(file)) {
      return problems.none(start, "could not read the file: it is a folder", "specify a file");
    }
    if (!Files.exists(file)) {
      return problems.none(start, "there is no such file", "check the path");
    }
    try (InputStream stream = Files.newInputStream(file)) {
      // The size of a pipe or a device is not known in advance.
      byte[] bytes = stream.readNBytes(LARGEST_MEGABYTES << 20);
      return stream.read() < 0
          ? text(file.toString(), bytes, problems)
          : problems.none(
              start,
              "the file is too large: more than " + LARGEST_MEGABYTES + " MB",
              "check the path");
    } catch (IOException unreadable) {
      String reason =
          unreadable instanceof AccessDeniedException ? "permission denied" : unreadable.toString();
      return problems.none(start, "could not read the file: " + reason, "check its permissions");
    }
  }

  /** The text of {@code bytes}; empty, with the problem noted, if they cannot be decoded. */
  static Optional<String> text(String file, byte[] bytes, Problems problems) throws IOException {
    var reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes));
    try (reader) {
      return Optional.of(reader.readAllAsString());
    } catch (CharacterCodingException invalid) {
      return problems.none(
          new Position(file, 1, 1),
          "the file is not valid " + reader.getEncoding(),
          "save the file as UTF-8");
    }
  }
}
