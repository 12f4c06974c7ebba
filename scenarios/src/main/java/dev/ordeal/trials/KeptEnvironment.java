package dev.ordeal.trials;

import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import java.nio.file.Path;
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
}
