package dev.ordeal.cli.options;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.explore.Exploration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --environment} of the commands that generate schedules. */
public final class ShippedEnvironments {
  @Option(
      names = ChosenEnvironment.OPTION,
      split = ",",
      paramLabel = "ENVIRONMENT,...",
      hideParamSyntax = true,
      description =
          "Built-in environments to generate schedules for (default: all). `replay` needs the same"
              + " list as `explore`.")
  private List<String> names = List.of();

  public List<String> names(int generator) {
    return names.isEmpty() ? Exploration.defaultEnvironments(generator) : names;
  }

  /** Empty without the option. */
  public Optional<List<String>> chosen() {
    return Optional.of(names).filter(list -> !list.isEmpty());
  }

  /** Adds an error for each name that is not a built-in environment. */
  public void check(List<String> errors) {
    List<String> known = EnvironmentLibrary.shippedNames();
    for (String name : names) {
      if (!known.contains(name)) {
        errors.add(
            "--environment: schedules cannot be generated for `%s`; use one of the built-in environments %s"
                .formatted(name, String.join(", ", known)));
      }
    }
  }
}
