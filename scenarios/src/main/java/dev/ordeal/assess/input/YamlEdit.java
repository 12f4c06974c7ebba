package dev.ordeal.assess.input;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sets one scalar in YAML text, and keeps its layout and comments. */
final class YamlEdit {
  private static final Pattern SCALAR = Pattern.compile(":(\\s+('[^']*'|\"[^\"]*\"|[^\\s,}#]+))?");

  private YamlEdit() {}

  /** Empty if the result would differ in anything else, as it can with anchors. */
  static Optional<UserFile> set(UserFile file, String path, String value) {
    if (!(file.at("").orElse(null) instanceof LocatedNode.Mapping root)) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>(List.of(file.text().split("\r?\n", -1)));
    set(lines, root, List.of(path.split("\\.")), value);
    UserFile changed = file.with(String.join(file.text().contains("\r\n") ? "\r\n" : "\n", lines));
    var expected = (ObjectNode) file.json("");
    Setting.put(expected, path, file.with("value: " + value).json("value").toString());
    return Optional.of(changed)
        .filter(_ -> JsonMapper.shared().readTree(expected.toString()).equals(changed.json("")));
  }

  private static void set(
      List<String> lines, LocatedNode.Mapping parent, List<String> keys, String value) {
    Optional<LocatedNode.Entry> entry = parent.entry(keys.getFirst());
    List<String> rest = keys.subList(1, keys.size());
    if (entry.isEmpty()) {
      add(lines, parent, keys, value);
    } else if (entry.get().value() instanceof LocatedNode.Mapping inner && !rest.isEmpty()) {
      set(lines, inner, rest, value);
    } else {
      Position key = entry.get().key().position();
      String line = lines.get(key.line() - 1);
      Matcher old = SCALAR.matcher(line);
      if (old.find(key.column() - 1)) {
        lines.set(
            key.line() - 1,
            line.substring(0, old.start()) + ": " + flow(rest, value) + line.substring(old.end()));
      }
    }
  }

  private static void add(
      List<String> lines, LocatedNode.Mapping parent, List<String> keys, String value) {
    Position start = parent.position();
    String line = lines.get(start.line() - 1);
    if (line.startsWith("{", start.column() - 1)) {
      lines.set(
          start.line() - 1,
          "%s %s: %s,%s"
              .formatted(
                  line.substring(0, start.column()),
                  keys.getFirst(),
                  flow(keys.subList(1, keys.size()), value),
                  line.substring(start.column())));
    } else if (!parent.entries().isEmpty()) {
      Position first = parent.entries().getFirst().key().position();
      for (int depth = 0; depth < keys.size(); depth++) {
        lines.add(
            first.line() - 1 + depth,
            " ".repeat(first.column() - 1 + 2 * depth)
                + keys.get(depth)
                + (depth == keys.size() - 1 ? ": " + value : ":"));
      }
    }
  }

  private static String flow(List<String> keys, String value) {
    return keys.isEmpty()
        ? value
        : "{ %s: %s }".formatted(keys.getFirst(), flow(keys.subList(1, keys.size()), value));
  }
}
