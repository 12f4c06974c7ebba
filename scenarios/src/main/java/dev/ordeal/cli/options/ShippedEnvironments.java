package dev.ordeal.cli.options;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.explore.Exploration;
import java.util.List;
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

  /** Adds an error for each name that is not a built-in environment. */
  public void check(List<String> errors) {
    List<String> known = EnvironmentLibrary.shippedNames();
    for (String name : names) {
      if (!known.contains(name)) {
        errors.add(
            "--environment: there is no built-in environment `%s`; use one of %s"
                .formatted(name, String.join(", ", known)));
      }
    }
  }
}
