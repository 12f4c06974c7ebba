package dev.ordeal.containers.probes;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.environment.Probes.ProxyView;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;

/** A way to find out where one proxy routes its clients. */
@FunctionalInterface
public interface ProxyProbe {
  /** The probe of a proxy for which none was discovered. In a copy it sees nothing. */
  static ProxyProbe of(EnvironmentPlan plan, Addresses addresses, NodeName proxy) {
    if (plan.compose().isEmpty()) {
      return new RuntimeSocket(addresses.of(proxy));
    }
    return _ -> new ProxyView(Reach.FAILED, List.of());
  }

  ProxyView view(Duration limit);
}
