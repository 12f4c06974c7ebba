package dev.ordeal.cli.output;

import dev.ordeal.containers.EngineAbility;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.RootlessEngine;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** Prints what {@code doctor} found out about the container engine. */
public final class EngineCheck {
  private EngineCheck() {}

  /** Its version and where it listens. */
  public static void printEngine(ContainerEngine engine, PrintWriter out) {
    var version = engine.client().versionCmd().exec();
    out.printf(
        "engine      %s, API %s%s, at %s%n",
        version.getVersion(),
        version.getApiVersion(),
        RootlessEngine.is(engine.client().infoCmd().exec()) ? ", rootless" : "",
        ContainerEngine.address());
  }

  /** One line with the supported features, and one for each unsupported feature. */
  public static void printAbilities(List<EngineAbility> abilities, PrintWriter out) {
    out.println(
        "can         "
            + abilities.stream()
                .filter(ability -> ability.obstacle().isEmpty())
                .map(EngineAbility::name)
                .collect(Collectors.joining(", ")));
    for (EngineAbility ability : abilities) {
      ability
          .obstacle()
          .ifPresent(reason ->
              out.println(
                  "cannot      %s, so there is no %s: %s"
                      .formatted(ability.name(), ability.without(), reason)));
    }
  }
}
