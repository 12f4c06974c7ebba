package dev.ordeal.cli.options;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import java.util.List;

/** Validates {@code --environment} for commands that generate schedules. */
public final class ShippedEnvironments {
  private ShippedEnvironments() {}

  /** A line for each of {@code names} that Ordeal does not ship. */
  public static List<String> problems(List<String> names) {
    List<String> known = EnvironmentLibrary.shippedNames();
    return names.stream()
        .filter(name -> !known.contains(name))
        .map(name ->
            "--environment: there is no built-in environment `%s`; use one of %s"
                .formatted(name, String.join(", ", known)))
        .toList();
  }
}
