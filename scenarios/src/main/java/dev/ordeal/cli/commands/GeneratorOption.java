package dev.ordeal.cli.commands;

import dev.ordeal.explore.Exploration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that selects the version of the schedule generator. */
final class GeneratorOption {
  @Option(
      names = "--generator",
      paramLabel = "N",
      description = "Version of the schedule generator (default: the latest).")
  private Optional<Integer> version = Optional.empty();

  /** Empty if the option is absent or invalid. */
  Optional<Integer> read(List<String> errors) {
    Optional<Integer> known =
        version.filter(number ->
            number >= Exploration.FIRST_GENERATOR && number <= Exploration.LATEST_GENERATOR);
    if (version.isPresent() && known.isEmpty()) {
      errors.add(
          "--generator: there is no version %d; use 1 to %d"
              .formatted(version.get(), Exploration.LATEST_GENERATOR));
    }
    return known;
  }
}
