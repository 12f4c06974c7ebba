package dev.ordeal.environment;

import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import java.time.Duration;

/** Opens client sessions. */
public interface Sessions {
  /**
   * Opens a session as an ordinary client does.
   *
   * @throws SessionFailure when it cannot be opened within {@code limit}
   */
  Session open(Entry entry, Duration limit) throws SessionFailure;

  /** The endpoint to which a client connects. */
  sealed interface Entry {
    /** The word for {@code ClientOperation.path}. */
    String path();

    /**
     * The link on which a client connects. Of several proxies it uses the first.
     *
     * @throws EnvironmentFailed if the route has no proxy that selects the node
     */
    default Link link(EnvironmentPlan plan) {
      if (this instanceof Beside(NodeName node)) {
        return new Link(Link.CLIENTS, node.value(), ServicePorts.POSTGRESQL);
      }
      ClientRoute route = plan.route();
      if (route.proxies().isEmpty()) {
        throw new EnvironmentFailed(
            "cannot connect to the " + path() + " without a proxy; add one to the route");
      }
      return (this instanceof Primary ? route.writes(plan.nodes()) : route.reads(plan.nodes()))
          .getFirst();
    }

    /** The proxy port for the leader. */
    record Primary() implements Entry {
      @Override
      public String path() {
        return Event.PRIMARY;
      }
    }

    /** The proxy port that balances reads over the replicas. */
    record Replicas() implements Entry {
      @Override
      public String path() {
        return Event.REPLICAS;
      }
    }

    /** Directly to one server, bypassing the proxy. */
    record Beside(NodeName node) implements Entry {
      @Override
      public String path() {
        return node.value();
      }
    }
  }
}
