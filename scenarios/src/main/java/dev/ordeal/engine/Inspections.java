package dev.ordeal.engine;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Integrity;
import dev.ordeal.checks.ProxyIsolated;
import dev.ordeal.checks.TrafficFiltered;
import dev.ordeal.checks.UnauthorizedClientsRefused;
import dev.ordeal.environment.running.Inspection;
import dev.ordeal.language.Scenario;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the audits of the environment, such as those of access control, that a scenario's
 * promises need.
 */
public final class Inspections {
  private Inspections() {}

  /** They are made before the load starts, and again after it has ended. */
  public static List<Inspection> of(Scenario scenario) {
    return scenario.promises().stream().flatMap(Inspections::of).toList();
  }

  /** They are made once, after the load has ended. */
  static List<Inspection> atEnd(Scenario scenario) {
    return scenario.promises().stream()
        .filter(Integrity.class::isInstance)
        .<Inspection>map(promise -> new Inspection.Integrity(((Integrity) promise).subject()))
        .toList();
  }

  private static Stream<Inspection> of(Check promise) {
    return switch (promise) {
      case UnauthorizedClientsRefused _ -> Stream.of(new Inspection.AccessControl());
      case TrafficFiltered filters ->
          Stream.of(new Inspection.Filters(filters.connectionsPerClient()));
      case ProxyIsolated _ -> Stream.of(new Inspection.ProxyProcesses());
      default -> Stream.empty();
    };
  }
}
