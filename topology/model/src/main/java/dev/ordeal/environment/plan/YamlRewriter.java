package dev.ordeal.environment.plan;

import dev.ordeal.yaml.LocatedNode;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a document again with other values, and without comments and anchors, which could repeat
 * the old ones.
 *
 * <p>The exact text is a stored format: {@code verify} writes it again and compares its hash with
 * that in a certificate. So it must not depend on the layout that a library chooses.
 */
public final class YamlRewriter {
  private final BiFunction<List<String>, LocatedNode.Scalar, String> values;

  private YamlRewriter(BiFunction<List<String>, LocatedNode.Scalar, String> values) {
    this.values = values;
  }

  /**
   * The text of {@code root} in block style.
   *
   * @param comment the first line
   * @param values the new text of a scalar, given the keys that lead to it
   */
  public static String write(
      String comment,
      LocatedNode root,
      BiFunction<List<String>, LocatedNode.Scalar, String> values) {
    return comment + new YamlRewriter(values).write(root, List.of(), "") + "\n";
  }

  /** What follows the colon of a key or the dash of an element. */
  private String write(LocatedNode node, List<String> keys, String indent) {
    String line = "\n" + indent;
    String deeper = indent + "  ";
    return switch (node) {
      case LocatedNode.Scalar scalar -> " " + text(scalar, values.apply(keys, scalar));
      case LocatedNode.Sequence list when list.items().isEmpty() -> " []";
      case LocatedNode.Mapping mapping when mapping.entries().isEmpty() -> " {}";
      case LocatedNode.Sequence list ->
          list.items().stream()
              .map(item -> line + "-" + write(item, keys, deeper))
              .collect(Collectors.joining());
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream()
              .map(entry -> {
                String key = entry.key().text();
                List<String> path = Stream.concat(keys.stream(), Stream.of(key)).toList();
                return line + text(entry.key(), key) + ":" + write(entry.value(), path, deeper);
              })
              .collect(Collectors.joining());
    };
  }

  private static String text(LocatedNode.Scalar old, String text) {
    if (!old.quoted() && text.equals(old.text()) && !text.contains("\n")) {
      return text;
    }
    return text.isEmpty() ? "''" : JsonMapper.shared().writeValueAsString(text);
  }
}
