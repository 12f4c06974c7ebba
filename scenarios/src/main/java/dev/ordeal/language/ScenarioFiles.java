package dev.ordeal.language;

import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.world.TextFiles;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The scenario files of a folder. The folder may also hold environment files, which are recognized
 * by their keys. An unreadable file counts as a scenario, so that its problems are reported.
 */
public final class ScenarioFiles {
  private ScenarioFiles() {}

  /** The scenario files in {@code folder} and below, sorted. */
  public static List<Path> in(Path folder) {
    return TextFiles.below(folder, "").stream().filter(ScenarioFiles::isScenario).toList();
  }

  private static boolean isScenario(Path file) {
    boolean hasYamlExtension = file.toString().endsWith(".yaml");
    if (!hasYamlExtension && !file.toString().endsWith(".yml")) {
      return false;
    }
    var ignored = new Problems();
    Optional<LocatedNode> root =
        TextFile.read(file, ignored)
            .flatMap(text -> LocatedYaml.read(file.toString(), text, ignored));
    if (root.filter(EnvironmentReader::declaresOne).isPresent()) {
      return false;
    }
    boolean amongEnvironments =
        file.getParent() != null && file.getParent().endsWith("environments");
    return root.filter(ScenarioFiles::hasTitle).isPresent()
        || (hasYamlExtension && !amongEnvironments);
  }

  private static boolean hasTitle(LocatedNode root) {
    return root instanceof LocatedNode.Mapping mapping
        && mapping.entry(ScenarioForm.SCENARIO.name()).isPresent();
  }
}
