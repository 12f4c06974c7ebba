package dev.ordeal.live.operations;

import dev.ordeal.environment.running.Operations;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Optional;

/** The software that manages the failover of a real cluster, as its operator uses it. */
public interface HaManager extends Operations {
  /** Empty if no node is known to lead. */
  Optional<NodeName> leader(Duration limit);

  /** Whether the agent of {@code node} is known to run and to take requests. */
  boolean isReady(NodeName node, Duration limit);
}
