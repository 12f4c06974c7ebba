package dev.ordeal.live.discovery;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.live.Logins;
import dev.ordeal.live.inspection.RunningHaproxy;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.probes.HaproxyProbe;
import dev.ordeal.live.probes.ProxyProbe;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings with which a run probes the copy of a Compose project: those of the environment
 * file, and otherwise those discovered in the running services.
 *
 * @param runsPatroni whether the agents are Patroni itself
 * @param restTls for the REST APIs that use TLS
 * @param proxies the probes of those proxies whose statistics can be read
 * @param checks of the HAProxy that picks the node for writes
 * @param checkTime the time in which the checks of all proxies follow a change; empty unless all of
 *     them are HAProxy
 */
public record DiscoveredCopy(
    Logins logins,
    Optional<String> keyPrefix,
    boolean runsPatroni,
    Map<NodeName, ClientTls> restTls,
    Map<NodeName, ProxyProbe> proxies,
    Optional<ProxyChecks> checks,
    Optional<Duration> checkTime) {

  /**
   * @param services the running service of a member
   */
  static DiscoveredCopy of(
      World world,
      DeclaredCluster cluster,
      SurveyedServices copy,
      Function<NodeName, Optional<RunningService>> services,
      Logins database) {
    EnvironmentPlan plan = cluster.plan();
    ComposePlan compose = cluster.file();
    Map<NodeName, RunningPatroni> agents =
        each(plan.nodes(), node -> services.apply(node).flatMap(RunningPatroni::in));
    Optional<RunningPatroni> any = agents.values().stream().findFirst();
    Optional<ApiLogin> restApi =
        compose
            .logins()
            .restApi()
            .or(() ->
                any.flatMap(RunningPatroni::restLogin)
                    .map(login -> new ApiLogin(login.user(), login.password())));
    return new DiscoveredCopy(
        new Logins(
            database.workload(),
            database.probes(),
            database.superuser(),
            restApi,
            any.flatMap(RunningPatroni::store)),
        compose.keyPrefix().or(() -> any.flatMap(RunningPatroni::keyPrefix)),
        any.isPresent(),
        // An agent that could not be inspected is expected to be like the others.
        each(
            plan.nodes(),
            node ->
                Optional.ofNullable(agents.get(node))
                    .or(() -> any)
                    .flatMap(RunningPatroni::restTls)),
        each(
            plan.proxyNames(),
            proxy ->
                services
                    .apply(proxy)
                    .flatMap(service ->
                        HaproxyProbe.discover(
                            world,
                            plan,
                            cluster.addresses(),
                            proxy,
                            service,
                            copy.relayIn(service)))),
        checks(plan, cluster.addresses(), services),
        checkTime(plan, services));
  }

  private static <T> Map<NodeName, T> each(
      List<NodeName> members, Function<NodeName, Optional<T>> find) {
    Map<NodeName, T> found = new LinkedHashMap<>();
    members.forEach(member -> find.apply(member).ifPresent(value -> found.put(member, value)));
    return found;
  }

  private static Optional<ProxyChecks> checks(
      EnvironmentPlan plan,
      Addresses addresses,
      Function<NodeName, Optional<RunningService>> services) {
    List<ProxyChecks> all =
        Stream.concat(plan.proxyNames().stream(), plan.nodes().stream())
            .filter(member -> PortPurposes.isServed(plan, member, ServicePorts.PROXY_PRIMARY))
            .flatMap(member ->
                services
                    .apply(member)
                    .flatMap(RunningHaproxy::in)
                    .flatMap(haproxy ->
                        haproxy.checksAt(addresses.of(member, ServicePorts.PROXY_PRIMARY).port()))
                    .stream())
            .distinct()
            .toList();
    // Of proxies that differ, no single one explains an outage.
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  /** PgBouncer checks nothing. The times of a chain add up. */
  private static Optional<Duration> checkTime(
      EnvironmentPlan plan, Function<NodeName, Optional<RunningService>> services) {
    Duration sum = Duration.ZERO;
    for (NodeName proxy : plan.proxyNames()) {
      Optional<RunningHaproxy> haproxy =
          services
              .apply(proxy)
              .flatMap(RunningHaproxy::in)
              .filter(each -> !each.sections().isEmpty());
      if (haproxy.isPresent()) {
        sum = sum.plus(haproxy.get().checkTime());
      } else if (services.apply(proxy).flatMap(each -> each.process("pgbouncer")).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(sum).filter(Duration::isPositive);
  }
}
