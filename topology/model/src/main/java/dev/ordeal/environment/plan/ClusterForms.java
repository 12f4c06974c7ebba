package dev.ordeal.environment.plan;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import dev.ordeal.yaml.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The registered forms of clusters that already run, and the rules for files with any of them. */
public final class ClusterForms {

  static final List<ClusterForm> ALL =
      ServiceLoader.load(ClusterForm.class, ClusterForm.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private ClusterForms() {}

  /** The keys of their sections. */
  public static List<String> keys() {
    return ALL.stream().map(form -> form.section().name()).toList();
  }

  /** The form whose section is in {@code file}, even if that section is invalid. */
  static Optional<ClusterForm> in(Values file) {
    return ALL.stream().filter(form -> file.has(form.section())).findFirst();
  }

  /**
   * The section of a valid environment file, for the commands of a drill; empty, with the problem
   * noted, for a copy that Ordeal has kept.
   */
  public static Optional<Values> sectionOfOriginal(Path file, Problems problems) {
    return TextFile.read(file, problems)
        .flatMap(text ->
            text.startsWith(KeptPasswords.WITHOUT_COMMANDS)
                    || Files.exists(file.toAbsolutePath().resolveSibling("../run.json"))
                ? problems.none(
                    new Position(file.toString(), 1, 1),
                    "this is the copy of a run or certificate, which cannot start a drill",
                    "name the original file")
                : LocatedYaml.read(file.toString(), text, problems)
                    .flatMap(root -> EnvironmentForm.FILE.read(root, problems))
                    .flatMap(values -> in(values).flatMap(form -> values.get(form.section()))));
  }

  /** Checks a file that has one of the sections, or a scenario's changes to such a file. */
  static void check(Values file, Problems problems) {
    List<String> valid =
        in(file)
            .map(form -> List.of(form.section().name(), "agent", "replication"))
            .orElse(List.of("based-on"));
    file.mapping().entries().stream()
        .map(LocatedNode.Entry::key)
        .filter(key -> !valid.contains(key.text()))
        .forEach(key ->
            problems.add(
                key.position(),
                "`" + key.text() + "` cannot be set for a cluster that already runs",
                "remove it"));
    in(file)
        .ifPresent(
            form -> file.get(form.section()).ifPresent(section -> form.check(section, problems)));
  }
}
