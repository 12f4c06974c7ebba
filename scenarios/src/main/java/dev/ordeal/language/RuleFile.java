package dev.ordeal.language;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the outline of a file of Prometheus rules. Only Prometheus can check their expressions. */
public final class RuleFile {
  private RuleFile() {}

  /**
   * The names of its alerts; empty, with the problem noted, if it is not such a file. As for
   * Prometheus, a file may have only comments.
   */
  public static Optional<List<String>> alerts(Path file, Problems problems) {
    return TextFile.read(file, problems)
        .flatMap(text ->
            text.lines().allMatch(line -> line.matches("\\s*(#.*)?|---\\s*"))
                ? Optional.of(List.<String>of())
                : LocatedYaml.read(file.toString(), text, problems)
                    .flatMap(root -> alerts(root, problems)));
  }

  private static Optional<List<String>> alerts(LocatedNode root, Problems problems) {
    if (root.at("groups").isEmpty()) {
      return problems.none(
          root.position(),
          "a file of Prometheus rules needs the list `groups`",
          root.at("spec.groups").isPresent()
              ? "save the `spec` of this PrometheusRule as a file of its own"
              : "name a file that is listed under `rule_files` in prometheus.yml");
    }
    return Optional.of(
        items(root, "groups")
            .flatMap(group -> items(group, "rules"))
            .flatMap(rule ->
                rule.at("alert").orElse(null) instanceof LocatedNode.Scalar name
                    ? Stream.of(name.text())
                    : Stream.empty())
            .distinct()
            .toList());
  }

  private static Stream<LocatedNode> items(LocatedNode parent, String key) {
    return parent.at(key).orElse(null) instanceof LocatedNode.Sequence list
        ? list.items().stream()
        : Stream.empty();
  }
}
