package dev.ordeal.containers;

import dev.ordeal.containers.configuration.ImportedHaproxyConfiguration;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.HaproxyProbe;
import dev.ordeal.live.probes.ProxyProbe;
import dev.ordeal.live.probes.RuntimeSocket;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The probes of the proxies that Ordeal configures itself. */
final class OwnProxyProbes {
  private OwnProxyProbes() {}

  static Map<NodeName, ProxyProbe> of(EnvironmentPlan plan, Addresses addresses) {
    Map<NodeName, ProxyProbe> probes = new LinkedHashMap<>();
    for (ProxyPlan proxy : plan.route().proxies()) {
      var socket = new RuntimeSocket(addresses.of(proxy.name()));
      probes.put(
          proxy.name(),
          ImportedHaproxyConfiguration.of(plan, proxy)
              .map(file -> of(socket, file, proxy.imported().orElseThrow().model()))
              .orElse(socket));
    }
    return probes;
  }

  /** Sections and servers keep the names that the user's file gives them. */
  private static ProxyProbe of(
      RuntimeSocket socket, ImportedHaproxyConfiguration file, ProxyModel model) {
    return new HaproxyProbe(
        socket::statistics,
        List.of(
            new HaproxyProbe.Backend(
                Event.PRIMARY,
                file.writes(),
                file.serversOf(file.writes()),
                model.writes().usesAllBackups()),
            new HaproxyProbe.Backend(
                Event.REPLICAS,
                file.reads(),
                file.serversOf(file.reads()),
                model.reads().usesAllBackups())),
        _ -> Optional.empty());
  }
}
