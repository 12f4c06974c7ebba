package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** An environment file beside the configuration files of the tests, and what came of it. */
record ConfiguredPlan(Optional<EnvironmentPlan> found, List<String> errors, List<String> notes) {
  static final Path FILES =
      Path.of(System.getProperty("ordeal.home"), "topology/model/src/test/resources/configuration");

  /** The environment that {@code text} declares in {@code folder}. */
  static ConfiguredPlan of(Path folder, String text) {
    var problems = new Problems();
    Optional<EnvironmentPlan> plan =
        EnvironmentReader.read("mine", folder.resolve("mine.yaml").toString(), text, problems);
    String prefix = folder + "/";
    return new ConfiguredPlan(
        plan,
        problems.inOrder().stream()
            .map(Problem::toString)
            .map(line -> line.replace(prefix, ""))
            .toList(),
        problems.notes().stream().map(line -> line.replace(prefix, "")).toList());
  }

  static ConfiguredPlan of(String text) {
    return of(FILES, text);
  }

  EnvironmentPlan plan() {
    assertThat(errors).isEmpty();
    return found.orElseThrow();
  }
}
