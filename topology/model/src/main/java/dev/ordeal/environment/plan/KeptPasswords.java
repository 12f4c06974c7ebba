package dev.ordeal.environment.plan;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;

/** Keeps the plain-text passwords of an environment file out of its copy in a run folder. */
public final class KeptPasswords {
  private static final String HEADING = "# The passwords of the original file were removed.";

  static final String WITHOUT_COMMANDS = "# The commands of the original file were removed.";

  private KeptPasswords() {}

  /** Whether {@link #removedFrom} has left something out of {@code kept}. */
  public static boolean wereRemovedFrom(String kept) {
    return kept.startsWith(HEADING) || kept.startsWith(WITHOUT_COMMANDS);
  }

  /**
   * The same text if it has no password. Else the file is written again with empty passwords, and
   * without comments and anchors, which could repeat them.
   */
  public static String removedFrom(String text) {
    return LocatedYaml.read("environment", text, new Problems())
        .map(root -> {
          for (ClusterForm form : ClusterForms.ALL) {
            if (root.at(form.section().name()).isPresent()) {
              return YamlRewriter.write(
                  WITHOUT_COMMANDS,
                  root,
                  (keys, value) -> form.isCommand(keys) ? "exit 1" : value.text());
            }
          }
          List<Position> passwords = EnvironmentReader.plainPasswords(root);
          return passwords.isEmpty()
              ? text
              : YamlRewriter.write(
                  HEADING,
                  root,
                  (keys, value) ->
                      isPassword(keys.getLast(), value, passwords) ? "" : value.text());
        })
        .orElse(text);
  }

  /** An alias may use the same scalar for the user's name. */
  private static boolean isPassword(String key, LocatedNode value, List<Position> passwords) {
    return key.equals(ComposeForm.PASSWORD.name()) && passwords.contains(value.position());
  }
}
