package dev.ordeal.language;

import dev.ordeal.environment.configuration.ProxyModel.Unsimulated;
import dev.ordeal.environment.plan.EnvironmentKind;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.promises.Capability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting whose effect on a component the environment does not model.
 *
 * @param sessions the number of concurrent sessions from which it has an effect
 */
public record ModelGap(Capability component, String setting, int sessions) {
  static List<ModelGap> of(Scenario scenario, EnvironmentKind kind) {
    boolean hasReads = scenario.workload().readsPerSecond() > 0;
    return scenario.plan().route().proxies().stream()
        .filter(_ -> !kind.supports(Capability.REAL_PROGRAMS))
        .flatMap(proxy -> proxy.imported().stream())
        .flatMap(file -> file.model().unsimulated().stream())
        .map(ModelGap::of)
        .filter(gap -> hasReads || gap.component == Capability.WRITE_ROUTE)
        .toList();
  }

  private static ModelGap of(Unsimulated directive) {
    Capability component =
        switch (directive.effect()) {
          case WRITES -> Capability.WRITE_ROUTE;
          case READS -> Capability.READ_ROUTE;
          case SHARES -> Capability.READ_SHARES;
        };
    return new ModelGap(component, directive.directive() + " in haproxy.cfg", directive.sessions());
  }

  /** A note on the settings that the simulation leaves out without effect on any promise. */
  public static Optional<String> harmless(EnvironmentPlan plan) {
    boolean isUsual =
        plan.route().proxies().stream().allMatch(each -> each.options().equals(ProxyOptions.USUAL));
    return Stream.of(
            plan.offers(Capability.SECURITY) ? "`security`" : "",
            plan.images().versions().equals(Versions.USUAL) ? "" : "`versions`",
            isUsual ? "" : "the proxy's threads, isolation, limits and filters")
        .filter(setting -> !setting.isEmpty())
        .reduce((one, other) -> one + ", " + other)
        .map("the simulation ignores "::concat);
  }

  public boolean affects(String promise) {
    return Need.ofPromise(promise).contains(component);
  }

  /** Whether the proxy reported enough concurrent sessions for it to have an effect. */
  public boolean isReachedIn(Evidence evidence) {
    Map<List<String>, Integer> ofServers = new HashMap<>();
    int now = 0;
    for (var all = evidence.of(Event.ProxySample.class).iterator();
        now < sessions && all.hasNext(); ) {
      Event.ProxySample sample = all.next();
      List<String> server = List.of(sample.proxy(), sample.backend(), sample.node());
      now += sample.sessions() - ofServers.getOrDefault(server, 0);
      ofServers.put(server, sample.sessions());
    }
    return now >= sessions;
  }
}
