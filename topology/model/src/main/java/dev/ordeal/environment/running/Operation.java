package dev.ordeal.environment.running;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.names.NodeName;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An operator's request to the agents, such as a switchover, with its targets resolved to nodes.
 */
public sealed interface Operation {
  /** The name in the scenario language. */
  String yamlName();

  /** A planned change of leader; without a candidate the agents choose one. */
  record Switchover(NodeName leader, Optional<NodeName> candidate) implements Operation {
    @Override
    public String yamlName() {
      return "switchover";
    }
  }

  /** A restart of all members, one after the other. */
  record RollingRestart() implements Operation {
    @Override
    public String yamlName() {
      return "rolling-restart";
    }
  }

  /**
   * A node is stopped cleanly, and started in a new container with the same data.
   *
   * @param image empty for the same one, or for that with the release {@code patroni}
   */
  record UpdateNode(NodeName node, Optional<String> image, Optional<String> patroni)
      implements Operation {
    @Override
    public String yamlName() {
      return "rolling-update";
    }
  }

  /** A manual change of leader without the old leader's cooperation. */
  record Failover(NodeName candidate) implements Operation {
    @Override
    public String yamlName() {
      return "failover";
    }
  }

  /** A change of the dynamic configuration; values are JSON. */
  record Reconfigure(SortedMap<String, String> configuration) implements Operation {
    public Reconfigure {
      configuration = new TreeMap<>(configuration);
    }

    @Override
    public String yamlName() {
      return "reconfigure";
    }
  }

  /** A restart of one server by its agent. */
  record RestartServer(NodeName node) implements Operation {
    @Override
    public String yamlName() {
      return "restart-server";
    }
  }

  /** A {@link Switchover} or {@link RestartServer} that the agents perform at a later time. */
  record Scheduled(Operation operation, Instant at) implements Operation {
    @Override
    public String yamlName() {
      return "schedule";
    }
  }

  /** A replica is recreated from the leader. */
  record Reinitialize(NodeName node) implements Operation {
    @Override
    public String yamlName() {
      return "reinitialize";
    }
  }

  /** The node's agent is stopped cleanly and replaced by another one. */
  record ReplaceAgent(NodeName node, AgentPlan.Kind by) implements Operation {
    @Override
    public String yamlName() {
      return "replace-agent";
    }
  }

  /** Maintenance mode: the agents change nothing while it is on. */
  record Maintenance(boolean on) implements Operation {
    @Override
    public String yamlName() {
      return "maintenance";
    }
  }
}
