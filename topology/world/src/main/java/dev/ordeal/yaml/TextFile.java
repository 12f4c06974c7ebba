package dev.ordeal.yaml;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a hand-written text file: UTF-8, or the encoding of its byte order mark. Without a mark no
 * other encoding is guessed, since the same byte is a different letter in each.
 */
public final class TextFile {
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
  private static final Pattern PRINTABLE = Pattern.compile("[\\p{L}\\p{P}\\p{S}]");
  private static final String SAVE_AS_UTF_8 = "save the file as UTF-8";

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
    try {
      return text(file.toString(), Files.readAllBytes(file), problems);
    } catch (IOException unreadable) {
      String reason =
          unreadable instanceof AccessDeniedException ? "permission denied" : unreadable.toString();
      return problems.none(start, "could not read the file: " + reason, "check its permissions");
    }
  }

  /** The text of {@code bytes}; empty, with the problem noted, if they cannot be decoded. */
  static Optional<String> text(String file, byte[] bytes, Problems problems) {
    Position start = new Position(file, 1, 1);
    String head = HexFormat.of().formatHex(bytes, 0, Math.min(4, bytes.length));
    for (Mark mark : Mark.values()) {
      if (head.startsWith(mark.hexadecimal)) {
        return mark == Mark.UTF_8
            ? utf8(file, Arrays.copyOfRange(bytes, mark.length(), bytes.length), problems)
            : decoded(mark, bytes)
                .or(() ->
                    problems.none(
                        start,
                        "the file has the byte order mark of "
                            + mark.charset
                            + ", but is not valid "
                            + mark.charset,
                        SAVE_AS_UTF_8));
      }
    }
    if (looksLikeUtf16(bytes)) {
      return problems.none(
          start, "the file looks like UTF-16 without a byte order mark", SAVE_AS_UTF_8);
    }
    return utf8(file, bytes, problems);
  }

  private static Optional<String> utf8(String file, byte[] bytes, Problems problems) {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    CharBuffer text = CharBuffer.allocate(bytes.length);
    ByteBuffer left = ByteBuffer.wrap(bytes);
    CoderResult result = decoder.decode(left, text, true);
    String read = text.flip().toString();
    if (!result.isError()) {
      return Optional.of(read);
    }
    int at = left.position();
    return problems.none(
        Position.of(file, read, read.length()),
        "the byte %02X is not valid UTF-8; ".formatted(bytes[at] & 0xFF)
            + likelyEncoding(bytes, at),
        SAVE_AS_UTF_8);
  }

  /**
   * Guesses Windows-1252 if no other non-ASCII byte follows: in Western European languages
   * non-ASCII letters are rarely adjacent. In Cyrillic, Greek or Chinese text they always are, and
   * there are too many encodings to guess.
   */
  private static String likelyEncoding(byte[] bytes, int at) {
    String letter = new String(bytes, at, 1, WINDOWS_1252);
    boolean alone = at + 1 == bytes.length || bytes[at + 1] >= 0;
    return alone && PRINTABLE.matcher(letter).matches()
        ? "this looks like Windows-1252, where it is `" + letter + "`"
        : "this looks like another encoding";
  }

  private static Optional<String> decoded(Mark mark, byte[] bytes) {
    try {
      return Optional.of(
          mark.charset
              .newDecoder()
              .decode(ByteBuffer.wrap(bytes, mark.length(), bytes.length - mark.length()))
              .toString());
    } catch (CharacterCodingException broken) {
      return Optional.empty();
    }
  }

  /** In UTF-16 one of the two bytes of a European letter is zero. */
  private static boolean looksLikeUtf16(byte[] bytes) {
    return bytes.length >= 2 && (bytes[0] == 0) != (bytes[1] == 0);
  }

  /** Byte order marks; a mark comes before those that are a prefix of it. */
  private enum Mark {
    UTF_8(StandardCharsets.UTF_8, "efbbbf"),
    UTF_32LE(StandardCharsets.UTF_32LE, "fffe0000"),
    UTF_32BE(StandardCharsets.UTF_32BE, "0000feff"),
    UTF_16LE(StandardCharsets.UTF_16LE, "fffe"),
    UTF_16BE(StandardCharsets.UTF_16BE, "feff");

    private final Charset charset;
    private final String hexadecimal;

    Mark(Charset charset, String hexadecimal) {
      this.charset = charset;
      this.hexadecimal = hexadecimal;
    }

    int length() {
      return hexadecimal.length() / 2;
    }
  }
}
