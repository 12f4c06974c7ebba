package dev.ordeal.containers.compose;

import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PortPurposes;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.live.Logins;
import dev.ordeal.live.inspection.RunningHaproxy;
import dev.ordeal.live.inspection.RunningPatroni;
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
import java.util.stream.Stream;

/**
 * What a run knows about a copy: what the environment file says, and otherwise what the running
 * services do.
 *
 * @param runsPatroni whether the agents are Patroni itself
 * @param proxies the probes of those proxies whose statistics can be read
 * @param checks of the HAProxy that picks the node for writes
 * @param checkTime the time in which the checks of all proxies follow a change; empty unless all of
 *     them are HAProxy
 */
record DiscoveredCopy(
    Logins logins,
    Optional<String> keyPrefix,
    boolean runsPatroni,
    Map<NodeName, ProxyProbe> proxies,
    Optional<ProxyChecks> checks,
    Optional<Duration> checkTime) {

  /** Also tells {@code addresses} which REST APIs use TLS. */
  static DiscoveredCopy of(
      World world,
      InspectedCopy services,
      CopyAddresses addresses,
      Inspector inspector,
      CopyLogins found) {
    EnvironmentPlan plan = services.plan();
    ComposePlan compose = plan.compose().orElseThrow();
    Map<NodeName, RunningPatroni> agents = new LinkedHashMap<>();
    for (NodeName node : plan.nodes()) {
      services.of(node).flatMap(RunningPatroni::in).ifPresent(agent -> agents.put(node, agent));
    }
    Optional<RunningPatroni> any = agents.values().stream().findFirst();
    for (NodeName node : plan.nodes()) {
      // An agent that has not started yet is expected to be like the others.
      Optional.ofNullable(agents.get(node))
          .or(() -> any)
          .flatMap(RunningPatroni::restTls)
          .map(ClientTls::context)
          .ifPresent(tls -> addresses.requireTls(node, ServicePorts.REST, tls));
    }
    Logins database = found.logins();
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
        proxies(world, services, addresses, inspector),
        checks(services, addresses),
        checkTime(services));
  }

  private static Map<NodeName, ProxyProbe> proxies(
      World world, InspectedCopy services, CopyAddresses addresses, Inspector inspector) {
    Map<NodeName, ProxyProbe> probes = new LinkedHashMap<>();
    for (NodeName proxy : services.plan().proxyNames()) {
      services
          .of(proxy)
          .flatMap(service ->
              HaproxyProbe.discover(
                  world,
                  services.plan(),
                  addresses,
                  proxy,
                  service,
                  (port, target) -> inspector.relay(service.name(), port, target)))
          .ifPresent(probe -> probes.put(proxy, probe));
    }
    return probes;
  }

  private static Optional<ProxyChecks> checks(InspectedCopy services, CopyAddresses addresses) {
    EnvironmentPlan plan = services.plan();
    List<ProxyChecks> all =
        Stream.concat(plan.proxyNames().stream(), plan.nodes().stream())
            .filter(member -> PortPurposes.isServed(plan, member, ServicePorts.PROXY_PRIMARY))
            .flatMap(member ->
                services
                    .of(member)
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
  private static Optional<Duration> checkTime(InspectedCopy services) {
    Duration sum = Duration.ZERO;
    for (NodeName proxy : services.plan().proxyNames()) {
      Optional<RunningHaproxy> haproxy =
          services.of(proxy).flatMap(RunningHaproxy::in).filter(each -> !each.sections().isEmpty());
      if (haproxy.isPresent()) {
        sum = sum.plus(haproxy.get().checkTime());
      } else if (services.of(proxy).flatMap(each -> each.process("pgbouncer")).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(sum).filter(Duration::isPositive);
  }
}
