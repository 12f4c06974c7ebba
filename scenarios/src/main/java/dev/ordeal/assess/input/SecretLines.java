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
  /** A word or a short number, which a password seldom is. */
  private static final Pattern PROSE =
      Pattern.compile(
          "\\p{Punct}*(\\p{L}+(['/-]\\p{L}+)*|\\d{1,4}(\\.\\d+)?\\p{L}{0,3})?\\p{Punct}*");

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
    /** Harmless but for a comment in plain words. It is quoted only if it has to change. */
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
        : isProse(parts[1]) ? Content.COMMENTED : Content.SECRET;
  }

  private boolean isProse(String comment) {
    return !Secretless.suggestsSecret(comment)
        && passwords.stream().noneMatch(comment::contains)
        && Stream.of(comment.split("\\s+", -1)).allMatch(PROSE.asMatchPredicate());
  }
}
