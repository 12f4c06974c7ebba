package dev.ordeal.environment.plan;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the plain-text passwords of an environment file out of its copy in a run folder. */
public final class KeptPasswords {
  private static final String HEADING = "# The passwords of the original file were removed.";

  private final List<Position> passwords;

  private KeptPasswords(List<Position> passwords) {
    this.passwords = passwords;
  }

  /**
   * The same text if it has no password. Else the file is written again with empty passwords, and
   * without comments and anchors, which could repeat them.
   */
  public static String removedFrom(String text) {
    return LocatedYaml.read("environment", text, new Problems())
        .map(root -> {
          List<Position> passwords = EnvironmentReader.plainPasswords(root);
          return passwords.isEmpty()
              ? text
              : HEADING + new KeptPasswords(passwords).write(root, "") + "\n";
        })
        .orElse(text);
  }

  /** What follows the colon of a key or the dash of an element. */
  private String write(LocatedNode node, String indent) {
    String line = "\n" + indent;
    String deeper = indent + "  ";
    return switch (node) {
      case LocatedNode.Scalar scalar -> " " + text(scalar);
      case LocatedNode.Sequence list when list.items().isEmpty() -> " []";
      case LocatedNode.Mapping mapping when mapping.entries().isEmpty() -> " {}";
      case LocatedNode.Sequence list ->
          list.items().stream()
              .map(item -> line + "-" + write(item, deeper))
              .collect(Collectors.joining());
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream()
              .map(entry ->
                  line
                      + text(entry.key())
                      + ":"
                      + (isPassword(entry) ? " ''" : write(entry.value(), deeper)))
              .collect(Collectors.joining());
    };
  }

  /** An alias may use the same scalar for the user's name. */
  private boolean isPassword(LocatedNode.Entry entry) {
    return entry.key().text().equals(ComposeForm.PASSWORD.name())
        && passwords.contains(entry.value().position());
  }

  private static String text(LocatedNode.Scalar scalar) {
    return scalar.quoted() || scalar.text().contains("\n")
        ? JsonMapper.shared().writeValueAsString(scalar.text())
        : scalar.text();
  }
}
