package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.names.NodeName;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The purposes of ports, and which members serve them. */
public final class PortPurposes {
  /** Above all real ports. */
  private static final int SHIFT = 100_000;

  private PortPurposes() {}

  /**
   * The purpose of a port of a copy that serves none of the known ones: its own number, unless that
   * stands for a known purpose.
   */
  public static int other(int port) {
    return isOther(port) ? port : SHIFT + port;
  }

  /** Whether {@code purpose} is a result of {@link #other}. */
  public static boolean isOther(int purpose) {
    return !ServicePorts.OF_NODE.contains(purpose)
        && !ServicePorts.carriesSql(purpose)
        && purpose != ServicePorts.PROXY_STATISTICS
        && Stream.of(StoreKind.values())
            .noneMatch(
                store -> store.clientPort() == purpose || store.peerPorts().contains(purpose));
  }

  /** Those of {@code links} whose destination offers the service. */
  public static List<Link> served(EnvironmentPlan plan, Collection<Link> links) {
    return links.stream()
        .filter(link -> isServed(plan, new NodeName(link.destination()), link.port()))
        .toList();
  }

  /**
   * Whether {@code member} offers the service that has {@code port} here; all do in an environment
   * that Ordeal builds itself.
   */
  public static boolean isServed(EnvironmentPlan plan, NodeName member, int port) {
    return plan.kind().serves(member, port);
  }
}
