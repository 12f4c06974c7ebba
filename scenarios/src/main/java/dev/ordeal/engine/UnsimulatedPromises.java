package dev.ordeal.engine;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.configuration.ProxyModel.Effect;
import dev.ordeal.environment.configuration.ProxyModel.Unsimulated;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes the promises of a simulated run inconclusive that depend on a directive of the user's
 * {@code haproxy.cfg} that the simulation does not model.
 */
final class UnsimulatedPromises {
  private static final Map<String, Set<Effect>> DEPENDENCIES =
      Map.of(
          "writes-out",
          Set.of(Effect.WRITES),
          "writes-misrouted",
          Set.of(Effect.WRITES),
          "old-sessions-closed",
          Set.of(Effect.WRITES),
          "availability",
          Set.of(Effect.WRITES, Effect.READS),
          "reads-misrouted",
          Set.of(Effect.READS),
          "reads-balanced",
          Set.of(Effect.READS, Effect.SHARES),
          "reads-distributed",
          Set.of(Effect.READS, Effect.SHARES));

  private final List<Unsimulated> directives;

  UnsimulatedPromises(EnvironmentPlan plan, Evidence evidence) {
    directives =
        plan.route().proxies().stream()
            .filter(_ -> evidence.run().world().equals("simulated"))
            .flatMap(proxy -> proxy.imported().stream())
            .flatMap(file -> file.model().unsimulated().stream())
            .filter(each -> each.effect() != Effect.READS || hasReads(evidence))
            .filter(each -> each.sessions() == 0 || each.sessions() <= mostSessions(evidence))
            .toList();
  }

  /** {@code verdict}, unless its promise depends on such a directive. */
  Verdict limit(Verdict verdict) {
    Set<Effect> effects = DEPENDENCIES.getOrDefault(verdict.promise(), Set.of());
    String names =
        directives.stream()
            .filter(each -> effects.contains(each.effect()))
            .map(Unsimulated::directive)
            .distinct()
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? verdict
        : new Verdict(
            verdict.promise(),
            verdict.bound(),
            Outcome.INCONCLUSIVE,
            "The simulation does not model a part of haproxy.cfg on which this promise depends: "
                + names
                + ". Run the scenario in containers.",
            List.of(),
            List.of());
  }

  private static boolean hasReads(Evidence evidence) {
    return evidence
        .of(Event.ClientOperation.class)
        .anyMatch(operation -> operation.path().equals(Event.REPLICAS));
  }

  /** The highest number of concurrent sessions that the proxy reported. */
  private static int mostSessions(Evidence evidence) {
    Map<List<String>, Integer> ofServers = new HashMap<>();
    int now = 0;
    int most = 0;
    for (Event.ProxySample sample : evidence.of(Event.ProxySample.class).toList()) {
      List<String> server = List.of(sample.proxy(), sample.backend(), sample.node());
      now += sample.sessions() - ofServers.getOrDefault(server, 0);
      ofServers.put(server, sample.sessions());
      most = Math.max(most, now);
    }
    return most;
  }
}
