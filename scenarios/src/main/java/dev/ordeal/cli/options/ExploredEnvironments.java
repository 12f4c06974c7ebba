package dev.ordeal.cli.options;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.explore.Exploration;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --environment} of the commands that generate schedules. */
public final class ExploredEnvironments {
  @Option(
      names = ChosenEnvironment.OPTION,
      split = ",",
      paramLabel = "ENVIRONMENT,...",
      hideParamSyntax = true,
      description =
          "Names or files of environments to generate schedules for (default: all built-in ones)."
              + " `replay` needs the same list as `explore`.")
  private List<String> names = List.of();

  public List<String> names(int generator) {
    return names.isEmpty() ? Exploration.defaultEnvironments(generator) : names;
  }

  /** Empty without the option. */
  public Optional<List<String>> chosen() {
    return Optional.of(names).filter(list -> !list.isEmpty());
  }

  /** Makes paths absolute, and adds an error for each environment that cannot be explored. */
  public void check(List<String> errors) {
    var problems = new Problems();
    List<String> found = new ArrayList<>();
    for (String name : names) {
      if (EnvironmentLibrary.shippedNames().contains(name)) {
        found.add(name);
      } else {
        ChosenEnvironment.read(name, problems)
            .filter(own -> Exploration.accepts(own.reference(), own.plan(), problems))
            .ifPresent(own -> found.add(own.reference().value()));
      }
    }
    names = found;
    InputErrors.addAll(problems, errors);
  }
}
