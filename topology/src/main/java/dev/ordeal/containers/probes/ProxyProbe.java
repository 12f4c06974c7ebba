package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;

/** A way to find out where one proxy routes its clients. */
interface ProxyProbe {
  /** The most exact way that {@code proxy} offers. */
  static ProxyProbe of(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      NodeName proxy,
      AgentNames names,
      Login login) {
    if (plan.compose().isEmpty()) {
      return new RuntimeSocket(addresses.of(proxy));
    }
    return HttpService.of(plan, addresses, proxy, ServicePorts.PROXY_STATISTICS)
        .<ProxyProbe>map(page -> new StatisticsPage(page, plan, names))
        .orElse(_ -> new ProxyView(Reach.FAILED, List.of()));
  }

  ProxyView view(Duration limit);

  /** Notes the current leader, for a probe that needs it to tell the backends apart. */
  default void learn(NodeName leader, Duration limit) {}
}
