package dev.ordeal.assess.input;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedNode.Entry;
import dev.ordeal.yaml.LocatedNode.Mapping;
import dev.ordeal.yaml.Position;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes one key in YAML text, and keeps its layout and comments. Each result is read again. It is
 * empty if it would differ in anything else, as it can with anchors.
 */
final class YamlEdit {
  /** A value in quotes, in a flow mapping, or up to a comment. */
  private static final List<String> SCALARS =
      List.of(
          "'(?:[^']|'')*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|[^\\s,}#][^\\s,}]*",
          "[^\\s#].*?(?=\\s+#|\\s*$)");

  private final UserFile file;

  private YamlEdit(UserFile file) {
    this.file = file;
  }

  static Optional<UserFile> set(UserFile file, String path, String value) {
    if (!(file.at("").orElse(null) instanceof Mapping root)) {
      return Optional.empty();
    }
    List<String> keys = Setting.keys(path);
    String scalar = Setting.yaml(value);
    var expected = (ObjectNode) file.json("");
    Setting.parent(expected, keys).set(keys.getLast(), file.with("value: " + scalar).json("value"));
    var edit = new YamlEdit(file);
    return Optional.of(file)
        .filter(_ -> expected.equals(file.json("")))
        .or(() -> edit.first(edit.set(root, keys, scalar), expected));
  }

  /** Empty also if the new name is taken. */
  static Optional<UserFile> rename(UserFile file, String path, String name) {
    List<String> keys = Setting.keys(path);
    return entry(file, path)
        .flatMap(entry -> {
          var expected = (ObjectNode) file.json("");
          ObjectNode parent = Setting.parent(expected, keys);
          if (parent.has(name)) {
            return Optional.empty();
          }
          parent.set(name, parent.remove(keys.getLast()));
          var edit = new YamlEdit(file);
          EditedLines lines =
              edit.lines()
                  .change(
                      entry.key().position(),
                      rest ->
                          rest.replaceFirst(
                              Pattern.quote(keys.getLast()), Matcher.quoteReplacement(name)));
          return edit.first(Stream.of(lines), expected);
        });
  }

  static Optional<Entry> entry(UserFile file, String path) {
    Optional<LocatedNode> node = file.at("");
    Optional<Entry> entry = Optional.empty();
    for (String key : Setting.keys(path)) {
      entry = node.orElse(null) instanceof Mapping parent ? parent.entry(key) : Optional.empty();
      node = entry.map(Entry::value);
    }
    return entry;
  }

  private EditedLines lines() {
    return new EditedLines(file.text());
  }

  private Optional<UserFile> first(Stream<EditedLines> attempts, JsonNode expected) {
    return attempts
        .map(lines -> file.with(lines.text()))
        .filter(changed -> changed.json("").equals(expected))
        .findFirst();
  }

  private Stream<EditedLines> set(Mapping parent, List<String> keys, String value) {
    Optional<Entry> entry = parent.entry(keys.getFirst());
    List<String> rest = keys.subList(1, keys.size());
    if (entry.isEmpty()) {
      return add(parent, keys, value);
    }
    if (entry.get().value() instanceof Mapping inner && !rest.isEmpty()) {
      return set(inner, rest, value);
    }
    String replacement = Matcher.quoteReplacement(flow(rest, value));
    Position key = entry.get().key().position();
    return Stream.concat(
        SCALARS.stream()
            .map(scalar ->
                lines()
                    .change(
                        key,
                        old ->
                            old.replaceFirst(
                                "^([^:]*:\\s*)(?:" + scalar + ")", "$1" + replacement))),
        Stream.of(lines().change(key, old -> old.replaceFirst(":", ": " + replacement))));
  }

  private Stream<EditedLines> add(Mapping parent, List<String> keys, String value) {
    if (lines().from(parent.position()).startsWith("{")) {
      String entry = keys.getFirst() + ": " + flow(keys.subList(1, keys.size()), value);
      return Stream.of(
          lines().change(parent.position(), old -> "{ " + entry + "," + old.substring(1)));
    }
    // The end of the file suits a new section. A merged key is elsewhere, so each key is tried.
    var secrets = new SecretLines(file);
    int last = lines().count();
    // A patch has to quote a line beside the new ones.
    IntPredicate isQuotable =
        line -> line >= 1 && line <= last && secrets.of(line) == SecretLines.Content.HARMLESS;
    return parent.entries().stream()
        .map(entry -> entry.key().position())
        .flatMap(key ->
            Stream.of(key.column() == 1 ? last + 1 : aboveComments(key), key.line())
                .map(line -> new Position(key.file(), line, key.column())))
        .sorted(
            Comparator.comparing(
                at -> !isQuotable.test(at.line() - 1) && !isQuotable.test(at.line())))
        .map(at -> insert(at.line(), at.column() - 1, keys, value));
  }

  private int aboveComments(Position key) {
    EditedLines lines = lines();
    int line = key.line();
    while (line > 1 && lines.line(line - 1).strip().startsWith("#")) {
      line--;
    }
    return line;
  }

  private EditedLines insert(int line, int indent, List<String> keys, String value) {
    EditedLines lines = lines();
    for (int depth = 0; depth < keys.size(); depth++) {
      lines.insert(
          line,
          " ".repeat(indent + 2 * depth)
              + keys.get(depth)
              + (depth == keys.size() - 1 ? ": " + value : ":"));
    }
    return lines;
  }

  private static String flow(List<String> keys, String value) {
    return keys.isEmpty()
        ? value
        : "{ %s: %s }".formatted(keys.getFirst(), flow(keys.subList(1, keys.size()), value));
  }
}
