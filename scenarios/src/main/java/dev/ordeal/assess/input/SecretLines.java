package dev.ordeal.assess.input;

import dev.ordeal.evidence.SecretMask;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which lines of a user's file a patch may quote. What is not recognized may be a secret. */
final class SecretLines {
  /** Any other word of a comment may be a password. */
  private static final String KNOWN_WORDS =
      "ms|s|sec|secs|seconds?|milliseconds?|min|minutes?|hours?|bytes?|[kmg]i?b|defaults?|minimum"
          + "|maximum|max|optional|required|recommended|value|timeout|interval|on|off|true|false"
          + "|ttl|loop_wait|retry_timeout|a|the|is|was|in|of|to|by|for|per|and|or|not|must|be";

  /** A known word, a short number with or without a unit, or a sign. */
  private static final Pattern HARMLESS_WORD =
      Pattern.compile(
          "(?i)[^\\p{L}\\p{N}]{0,2}(\\d{1,3})?(" + KNOWN_WORDS + ")?[^\\p{L}\\p{N}]{0,2}");

  private static final Pattern YAML_COMMENT = Pattern.compile("(?<!\\S)#");

  private final UserFile file;
  private final List<String> lines;
  private final List<String> passwords;

  /** The numbers of the lines that begin with a key or a harmless value of YAML. */
  private final Set<Integer> recognized = new HashSet<>();

  private final Set<Integer> withSecret = new HashSet<>();

  /** From the least to the most guarded. */
  enum Content {
    HARMLESS,
    /** Harmless but for a comment of known words. It is quoted only if it has to change. */
    COMMENTED,
    SECRET
  }

  SecretLines(UserFile file) {
    this.file = file;
    lines = file.text().lines().toList();
    passwords = SecretMask.passwordsIn(file.text());
    file.root().ifPresent(root -> visit("", root));
  }

  private void visit(String path, LocatedNode node) {
    switch (node) {
      case LocatedNode.Mapping mapping ->
          mapping
              .entries()
              .forEach(entry -> {
                recognize(entry.key().position());
                visit((path.isEmpty() ? "" : path + ".") + entry.key().text(), entry.value());
              });
      case LocatedNode.Sequence sequence -> sequence.items().forEach(item -> visit(path, item));
      case LocatedNode.Scalar scalar -> {
        if (Secretless.isHarmless(file.kind(), path, scalar.text())) {
          recognize(scalar.position());
        } else {
          withSecret.add(scalar.position().line());
        }
      }
    }
  }

  /** Any other text before it can be the end of a secret that spans several lines. */
  private void recognize(Position position) {
    if (position.line() <= lines.size()
        && lines
            .get(position.line() - 1)
            .matches("[\\s{\\[-]{%d}.*".formatted(position.column() - 1))) {
      recognized.add(position.line());
    }
  }

  /** Lines are numbered from 1. */
  Content of(int number) {
    String line = lines.get(number - 1);
    boolean isYaml = file.kind() != UserFile.Kind.HAPROXY;
    String[] parts = isYaml ? YAML_COMMENT.split(line, 2) : line.split("#", 2);
    // The value of an anchor can be that of a password elsewhere.
    boolean isHarmless =
        isYaml
            ? !withSecret.contains(number)
                && (line.isBlank() || recognized.contains(number))
                && !parts[0].contains("&")
            : Secretless.isHarmlessInHaproxy(parts[0]);
    if (!isHarmless) {
      return Content.SECRET;
    }
    // Within quotes, the sign is part of a word of HAProxy.
    if (parts.length > 1 && !isYaml && parts[0].matches(".*[\"'\\\\].*")) {
      return Content.SECRET;
    }
    return parts.length == 1
        ? Content.HARMLESS
        : isKnown(parts[1]) ? Content.COMMENTED : Content.SECRET;
  }

  private boolean isKnown(String comment) {
    return !Secretless.suggestsSecret(comment)
        && passwords.stream().noneMatch(comment::contains)
        && Stream.of(comment.split("\\s+", -1)).allMatch(HARMLESS_WORD.asMatchPredicate());
  }
}
