package dev.ordeal.trials;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The copy of the environment file in a run folder. */
public final class KeptEnvironment {
  private KeptEnvironment() {}

  /** Its path; there is none in the folders of some older runs. */
  public static Path file(Path runFolder, RunDescription run) {
    return runFolder.resolve("environments").resolve(run.environment() + ".yaml");
  }

  /**
   * Whether the scenario in the run folder finds it by itself: not if another environment was
   * chosen for the run, or if the scenario names the original by an absolute path.
   *
   * @param scenario that in the run folder; empty if it cannot be read without its environment
   */
  public static boolean isFoundBy(Optional<Scenario> scenario, RunDescription run) {
    return scenario
        .filter(own -> own.plan().name().equals(run.environment()))
        .filter(own -> !Path.of(own.basedOn()).isAbsolute())
        .isPresent();
  }

  /**
   * The scenario in a run folder on the copy of its environment. The changes beside {@code
   * based-on} stay if that names the original of the copy.
   *
   * @param kept the absolute path of the copy
   */
  public static Optional<Scenario> read(Path file, Located<String> kept, Problems problems) {
    return TextFile.read(file, new Problems())
        .flatMap(text ->
            LocatedYaml.read(file.toString(), text, new Problems())
                .filter(root -> isBaseOf(root, Path.of(kept.value())))
                .flatMap(root ->
                    ScenarioReader.read(
                        replaced(root, List.of("environment", "based-on"), kept.value()),
                        text,
                        EnvironmentLibrary.besideFile(file),
                        new Problems())))
        .or(() -> ScenarioReader.read(file, kept, problems));
  }

  /**
   * Whether the environment of a scenario or an objective is based on the original of {@code kept}.
   */
  public static boolean isBaseOf(LocatedNode file, Path kept) {
    return file.at("environment")
        .flatMap(EnvironmentReader::basedOn)
        .map(base -> EnvironmentReader.nameOf(Path.of(base.value())))
        .equals(Optional.of(EnvironmentReader.nameOf(kept)));
  }

  private static LocatedNode replaced(LocatedNode node, List<String> keys, String value) {
    if (keys.isEmpty() || !(node instanceof LocatedNode.Mapping mapping)) {
      return new LocatedNode.Scalar(node.position(), value, true);
    }
    return new LocatedNode.Mapping(
        mapping.position(),
        mapping.entries().stream()
            .map(entry ->
                entry.key().text().equals(keys.getFirst())
                    ? new LocatedNode.Entry(
                        entry.key(), replaced(entry.value(), keys.subList(1, keys.size()), value))
                    : entry)
            .toList());
  }
}
