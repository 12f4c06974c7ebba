package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.configuration.ImportedHaproxyConfiguration;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A way to find out where one proxy routes its clients. */
@FunctionalInterface
public interface ProxyProbe {
  /** The probe of a proxy for which none was discovered. In a copy it sees nothing. */
  static ProxyProbe of(EnvironmentPlan plan, Addresses addresses, NodeName proxy) {
    if (plan.compose().isEmpty()) {
      var socket = new RuntimeSocket(addresses.of(proxy));
      return plan.route().proxies().stream()
          .filter(each -> each.name().equals(proxy))
          .flatMap(each -> ImportedHaproxyConfiguration.of(plan, each).stream())
          .map(file -> of(socket, file))
          .findFirst()
          .orElse(socket);
    }
    return _ -> new ProxyView(Reach.FAILED, List.of());
  }

  /** Sections and servers keep the names that the user's file gives them. */
  private static ProxyProbe of(RuntimeSocket socket, ImportedHaproxyConfiguration file) {
    return new HaproxyProbe(
        socket::statistics,
        List.of(
            new HaproxyProbe.Backend(Event.PRIMARY, file.writes(), file.serversOf(file.writes())),
            new HaproxyProbe.Backend(Event.REPLICAS, file.reads(), file.serversOf(file.reads()))),
        _ -> Optional.empty());
  }

  ProxyView view(Duration limit);

  /** The counters of each section for clients, by its name; none if the proxy has no statistics. */
  default SortedMap<String, SortedMap<String, Long>> counters(Duration limit) throws IOException {
    return new TreeMap<>();
  }
}
