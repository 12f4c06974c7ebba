package dev.ordeal.cli.options;

import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The environment of {@code --environment}, on which scenarios are run instead of their own.
 *
 * @param given the file or name on the command line
 * @param reference the same for a scenario in any folder
 */
public record ChosenEnvironment(String given, Located<String> reference, EnvironmentPlan plan) {
  public static final String OPTION = "--environment";
  static final String ABOUT =
      "Overrides the scenario's environment: a file, or a name from topology/environments.";

  /** The environment with this name or path; empty, with the problems noted, if there is none. */
  public static Optional<ChosenEnvironment> read(String given, Problems problems) {
    var position = new Position(OPTION, 1, 1);
    EnvironmentLibrary library = EnvironmentLibrary.beside(Path.of("").toAbsolutePath());
    String reference =
        library.file(given).map(file -> file.toAbsolutePath().normalize().toString()).orElse(given);
    // Each scenario reads it again, and has the same notes.
    var found = new Problems();
    // A draft is observed only once a scenario is read, so that other errors are found before.
    Optional<EnvironmentPlan> chosen =
        isPath(given)
            ? EnvironmentReader.read(Path.of(given), found)
            : plan(given, position, found);
    problems.addAll(found);
    return chosen.map(
        plan -> new ChosenEnvironment(given, new Located<>(position, reference), plan));
  }

  /** The plan of the environment with this name or path, relative to the working directory. */
  public static Optional<EnvironmentPlan> plan(String given, Position position, Problems problems) {
    return isPath(given)
        ? Drafts.read(Path.of(given), problems)
        : EnvironmentLibrary.beside(Path.of("").toAbsolutePath()).find(given, position, problems);
  }

  private static boolean isPath(String given) {
    return given.endsWith(".yaml") || given.endsWith(".yml") || given.contains("/");
  }
}
