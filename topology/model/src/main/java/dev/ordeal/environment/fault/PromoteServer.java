package dev.ordeal.environment.fault;

import dev.ordeal.names.NodeName;
import java.util.List;

/**
 * A replica is promoted by {@code pg_promote()}, without the agents: a typical operator mistake.
 * Exercises leader uniqueness. Nothing to heal: the agents have to repair it.
 */
public record PromoteServer(NodeName node) implements Fault.OnNode {
  @Override
  public FaultType type() {
    return FaultType.PROMOTE_SERVER;
  }

  @Override
  public List<String> targets() {
    return List.of(node + "/server");
  }
}
