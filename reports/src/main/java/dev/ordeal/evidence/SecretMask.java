package dev.ordeal.evidence;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Hides secrets in text that a run keeps: known secrets wherever they appear, whatever is written
 * as a password, and private keys.
 */
public final class SecretMask {
  public static final String HIDDEN = "********";

  /**
   * Shorter secrets would match parts of times and of words, so they are hidden only as whole
   * words.
   */
  private static final int SHORTEST_ANYWHERE = 6;

  /**
   * Hiding still shorter ones, such as {@code 1} or {@code on}, would garble a log and give them
   * away.
   */
  private static final int SHORTEST = 4;

  /** This much of a secret is recognized at the end of a line that was cut off. */
  private static final int SHORTEST_BEGINNING = 12;

  /** Hiding a password that is also a name would garble the log, and give the password away. */
  private static final Set<String> USUAL_NAMES =
      Set.of("postgres", "patroni", "password", "replication", "replicator");

  private static final String NAME =
      "(?:pgpassword_\\w+|password|passwd|_pass|secret|token|(?:secret|access|api)_key)";
  private static final String QUOTED = "'[^'\\n]*'|\"[^\"\\n]*\"";

  /** In each, the first group is what precedes the password, and the second is the password. */
  private static final List<Pattern> NOTATIONS =
      Stream.of(
              "(" + NAME + "[\"']?[ \\t]*[:=][ \\t]*)(" + QUOTED + "|\\S*[^\\s,}])",
              "(password[ \\t]+)('[^'\\n]*')",
              "(://[^\\s:/@]*:)([^\\s/@]+)(?=@)",
              "(stats auth [^\\s:]+:)(\\S+)",
              "(authorization\\W{1,4}(?:basic|bearer) )([\\w.~+/=-]+)",
              "(SCRAM-SHA-256\\$)([\\w+/=:$]+)")
          .map(notation -> Pattern.compile(notation, Pattern.CASE_INSENSITIVE))
          .toList();

  /** Each notation has one of these; they are much faster to search for. */
  private static final List<String> HINTS =
      List.of("pass", "secret", "token", "_key", "@", "auth", "scram");

  private static final String KEY_MARK = "PRIVATE KEY-----";
  private static final Pattern KEY_IN_LINE =
      Pattern.compile("(-----BEGIN [A-Z ]*" + KEY_MARK + ")[^-]+");
  private static final Pattern KEY_DATA =
      Pattern.compile("[A-Za-z0-9+/]{16,}+=*|(?<!\\S)[A-Za-z0-9+/]++=*$");

  /** The length of an RSA key of 8,192 bits; its end may be missing. */
  private static final int MOST_KEY_LINES = 100;

  /** The longest first, since one may contain another. */
  private final List<String> known;

  private final List<Pattern> shortWords;

  /** The secrets that are hidden only in the notations. */
  private final List<Pattern> unmasked;

  /**
   * Hides {@code secrets} line by line: as they are, as in URLs, JSON and SQL, and in Base64 and
   * hexadecimal.
   */
  public SecretMask(Collection<String> secrets) {
    List<String> all =
        secrets.stream()
            .flatMap(String::lines)
            .map(String::strip)
            .filter(secret -> !secret.isEmpty() && !secret.startsWith("-----"))
            .distinct()
            .toList();
    List<String> lines =
        all.stream()
            .filter(secret -> secret.length() >= SHORTEST && !USUAL_NAMES.contains(secret))
            .toList();
    // The last line of a key or of a structured file can be as short as a brace.
    unmasked =
        secrets.stream()
            .map(String::strip)
            .filter(secret -> all.contains(secret) && !lines.contains(secret))
            .map(SecretMask::asWord)
            .toList();
    known =
        lines.stream()
            .flatMap(SecretMask::spellings)
            .filter(text -> text.length() >= SHORTEST_ANYWHERE)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    shortWords =
        lines.stream()
            .filter(secret -> secret.length() < SHORTEST_ANYWHERE)
            .map(SecretMask::asWord)
            .toList();
  }

  private static Pattern asWord(String secret) {
    return Pattern.compile("(?<!\\w|\\d[.:-])" + Pattern.quote(secret) + "(?!\\w|[.:-]\\d)");
  }

  /** Whether a masked text still has a secret, because that is too short or a usual name. */
  public boolean remainsIn(String masked) {
    return unmasked.stream().anyMatch(secret -> secret.matcher(masked).find());
  }

  private static Stream<String> spellings(String secret) {
    byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
    String inUrl = URLEncoder.encode(secret, StandardCharsets.UTF_8);
    return Stream.concat(
        Stream.of(
            secret,
            inUrl,
            inUrl.replace("+", "%20"),
            secret.replace("\\", "\\\\").replace("\"", "\\\""),
            secret.replace("'", "''"),
            HexFormat.of().formatHex(bytes),
            HexFormat.of().withUpperCase().formatHex(bytes)),
        IntStream.range(0, 3)
            .mapToObj(offset -> inBase64(bytes, offset))
            .flatMap(text -> Stream.of(text, text.replace('+', '-').replace('/', '_'))));
  }

  /**
   * The characters that depend on nothing else if the secret follows {@code offset} other bytes.
   */
  private static String inBase64(byte[] secret, int offset) {
    byte[] shifted = new byte[offset + secret.length];
    System.arraycopy(secret, 0, shifted, offset, secret.length);
    return Base64.getEncoder()
        .encodeToString(shifted)
        .substring(Math.ceilDiv(offset * Byte.SIZE, 6), shifted.length * Byte.SIZE / 6);
  }

  /** Whether a variable of this name holds a password. */
  public static boolean namesPassword(String variable) {
    return variable.matches("(?i).*" + NAME);
  }

  /**
   * The values that {@code text} has in the notation of a password, without references to
   * variables.
   */
  public static List<String> passwordsIn(String text) {
    return NOTATIONS.stream()
        .flatMap(notation -> notation.matcher(text).results())
        .map(found -> found.group(2).replaceAll("^[\"']|[\"']$", ""))
        .filter(value -> !value.startsWith("$") && !value.startsWith("{"))
        .toList();
  }

  /** {@code text} without secrets. */
  public String apply(String text) {
    return Stream.of(text.split("\n", -1))
        .map(new MaskedLines()::next)
        .collect(Collectors.joining("\n"));
  }

  /** Hides only the known secrets, for source code, in which notations also match variables. */
  public String applyToKnown(String text) {
    String masked = text;
    for (String secret : known) {
      masked = masked.replace(secret, HIDDEN);
    }
    for (Pattern word : shortWords) {
      masked = word.matcher(masked).replaceAll(HIDDEN);
    }
    return masked;
  }

  /** Copies a log without its secrets. */
  public void copy(Path from, Path to) throws IOException {
    var masked = new MaskedLines();
    // Unlike Files.newBufferedReader, this one takes bytes that are not UTF-8.
    try (var lines =
            new BufferedReader(
                new InputStreamReader(Files.newInputStream(from), StandardCharsets.UTF_8));
        Writer out = Files.newBufferedWriter(to)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.write(masked.next(line) + "\n");
      }
    }
  }

  private String withoutBeginning(String line) {
    for (String secret : known) {
      int at =
          secret.length() > SHORTEST_BEGINNING
              ? line.indexOf(
                  secret.substring(0, SHORTEST_BEGINNING), line.length() - secret.length())
              : -1;
      if (at >= 0 && secret.startsWith(line.substring(at))) {
        return line.substring(0, at) + HIDDEN;
      }
    }
    return line;
  }

  /** Successive lines of one text; those of a private key may each have a log prefix. */
  private final class MaskedLines {
    private int keyLinesLeft;

    String next(String line) {
      String masked = withoutBeginning(applyToKnown(line));
      if (keyLinesLeft > 0) {
        keyLinesLeft--;
        masked = KEY_DATA.matcher(masked).replaceAll(HIDDEN);
      }
      if (line.contains(KEY_MARK)) {
        keyLinesLeft =
            line.lastIndexOf("-----BEGIN") > line.lastIndexOf("-----END") ? MOST_KEY_LINES : 0;
        masked = KEY_IN_LINE.matcher(masked).replaceAll("$1" + HIDDEN);
      }
      if (HINTS.stream().anyMatch(masked.toLowerCase(Locale.ROOT)::contains)) {
        for (Pattern notation : NOTATIONS) {
          masked = notation.matcher(masked).replaceAll("$1" + HIDDEN);
        }
      }
      return masked;
    }
  }
}
