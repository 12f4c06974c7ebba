package dev.ordeal.containers.compose;

import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * One look at the running services of a copy, without the members of its store.
 *
 * @param unreadable why a running service could not be inspected, by its name
 */
record InspectedCopy(
    EnvironmentPlan plan,
    SortedMap<String, RunningService> byName,
    Map<String, String> unreadable) {
  private static final List<String> POOLERS = List.of("pgbouncer", "pgpool", "odyssey", "pgcat");

  static InspectedCopy inspect(EnvironmentPlan plan, Inspector inspector) {
    List<String> store = services(plan, plan.store().members());
    Map<String, String> unreadable = new ConcurrentSkipListMap<>();
    SortedMap<String, RunningService> byName =
        inspector.inspectAll(
            service -> !store.contains(service),
            (service, failure) -> unreadable.put(service, String.valueOf(failure.getMessage())));
    return new InspectedCopy(plan, byName, unreadable);
  }

  boolean isUnreadable(NodeName member) {
    return services(plan, List.of(member)).stream().anyMatch(unreadable::containsKey);
  }

  /** The names of the services behind {@code members}. */
  static List<String> services(EnvironmentPlan plan, List<NodeName> members) {
    ComposePlan compose = plan.compose().orElseThrow();
    return members.stream()
        .flatMap(member -> Stream.ofNullable(compose.members().get(member.value())))
        .map(ComposePlan.Member::service)
        .toList();
  }

  /** Empty if the member's container does not run. */
  Optional<RunningService> of(NodeName member) {
    return services(plan, List.of(member)).stream().findFirst().map(byName::get);
  }

  /** Whether a known pooler runs, or a program other than HAProxy has a port for writes. */
  boolean mayPool() {
    ComposePlan compose = plan.compose().orElseThrow();
    return compose.members().values().stream()
            .anyMatch(member -> {
              Integer port = member.ports().get(ServicePorts.PROXY_PRIMARY);
              RunningService service = byName.get(member.service());
              return port != null
                  && (service == null
                      || service.listeners().stream()
                          .noneMatch(each ->
                              each.port() == port && each.process().program().equals("haproxy")));
            })
        || byName.values().stream()
            .anyMatch(each -> POOLERS.stream().anyMatch(name -> each.process(name).isPresent()));
  }

  /** The nodes, then the route, then the others. */
  List<RunningService> all() {
    return Stream.concat(
            plan.members().stream().flatMap(member -> of(member).stream()),
            byName.values().stream())
        .distinct()
        .toList();
  }
}
