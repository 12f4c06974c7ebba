package dev.ordeal.environment.running;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens client sessions. */
public interface Sessions {
  /**
   * Opens a session as an ordinary client does.
   *
   * @throws SessionFailure when it cannot be opened within {@code limit}
   */
  Session open(Entry entry, Duration limit) throws SessionFailure;

  /** Creates a {@code pgoutput} slot that PostgreSQL synchronizes to standbys, unless it exists. */
  default void createFailoverSlot(String slot, Duration limit) throws SessionFailure {
    throw new SessionFailure(
        ClientOutcome.DEFINITE, "no-login", "no login for replication slots is known", null);
  }

  /**
   * Connects to the primary to read a slot with the plugin {@code test_decoding} or {@code
   * pgoutput}.
   */
  default ChangeStream openChangeStream(String slot, Duration limit) throws SessionFailure {
    throw new SessionFailure(
        ClientOutcome.DEFINITE, "no-login", "no login for replication slots is known", null);
  }

  /**
   * Whether sessions may be few, as in a user's project: Pgpool-II admits 32 by default, and lets
   * further clients wait.
   */
  default boolean areScarce() {
    return false;
  }

  /** Whether real users need the same connection slots, so that the workload takes only a few. */
  default boolean areShared() {
    return false;
  }

  /** Whether many logins at once can starve a node's agent of CPU time, as on any real server. */
  default boolean areLoginsExpensive() {
    return areScarce();
  }

  /** The sessions of the client with this number, which may have an address of its own. */
  default Sessions ofClient(int number) {
    return this;
  }

  /**
   * The sessions of thousands of clients. They reach a proxy at its own address: a second link
   * would double the file descriptors and the work of Toxiproxy.
   */
  default Sessions ofIdleClients() {
    return this;
  }

  /** The endpoint to which a client connects. */
  sealed interface Entry {
    /** The word for {@code ClientOperation.path}. */
    String path();

    /** The links on which a client can connect, in order of preference. */
    default List<Link> links(EnvironmentPlan plan) {
      return switch (this) {
        case Primary _ -> plan.writeLinks();
        case Replicas _ -> plan.readLinks();
        case Beside(NodeName node) ->
            List.of(new Link(Link.CLIENTS, node.value(), ServicePorts.POSTGRESQL));
      };
    }

    /**
     * The link of a client that cannot use a list of hosts: of several proxies, the first.
     *
     * @throws EnvironmentFailed if the route has no proxy that selects the node
     */
    default Link link(EnvironmentPlan plan) {
      if (plan.route() instanceof ClientRoute.Direct && !(this instanceof Beside)) {
        throw new EnvironmentFailed(
            "cannot connect to the " + path() + " without a proxy; add one to the route");
      }
      return links(plan).getFirst();
    }

    /** The name that a client gives the workload's database here, if it is not the real one. */
    default Optional<String> database(EnvironmentPlan plan) {
      if (!(plan.route() instanceof ClientRoute.Hops hops) || this instanceof Beside) {
        return Optional.empty();
      }
      return (this instanceof Primary ? hops.forWrites() : hops.forReads()).database();
    }

    /** The way to the leader. */
    record Primary() implements Entry {
      @Override
      public String path() {
        return Event.PRIMARY;
      }
    }

    /** The way to the replicas, over which reads are spread. */
    record Replicas() implements Entry {
      @Override
      public String path() {
        return Event.REPLICAS;
      }
    }

    /** Directly to one server, bypassing the route. */
    record Beside(NodeName node) implements Entry {
      @Override
      public String path() {
        return node.value();
      }
    }
  }
}
