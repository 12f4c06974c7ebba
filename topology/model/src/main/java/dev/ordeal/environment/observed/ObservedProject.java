package dev.ordeal.environment.observed;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StoreKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The cluster that was discovered in a running copy of a Compose project: its nodes, its store and
 * the clients' route. Services have their names in the Compose file, and none is in more than one
 * of the lists. Contains no password.
 *
 * @param nodes the services that run a server of the cluster; at least two
 * @param virtualAddress at which clients reach one of the entries for writes
 * @param clients the user and database with which sessions succeeded on the route
 * @param others the remaining services, each with a few words on what it was seen to do
 * @param notes what the user should know about the result, one line each
 * @param untested the parts that runs will leave out, as noun phrases
 */
public record ObservedProject(
    List<Member> nodes,
    Store store,
    Route route,
    Optional<String> virtualAddress,
    Agent agent,
    Replication replication,
    Clients clients,
    SortedMap<String, String> others,
    List<String> notes,
    List<String> untested,
    Elapsed elapsed) {
  public ObservedProject {
    nodes = List.copyOf(nodes);
    others = new TreeMap<>(others);
    notes = List.copyOf(notes);
    untested = List.copyOf(untested);
  }

  /**
   * A service that faults can target.
   *
   * @param description what it was seen to be, such as "primary, PostgreSQL 17.6"
   * @param ports the port on which it serves a purpose, by the port that {@code ServicePorts} or
   *     {@code StoreKind} has for that purpose; without the purposes that it does not serve. A node
   *     has the purposes of a proxy too if clients enter there.
   * @param other the remaining TCP ports on which other services can reach it
   */
  public record Member(
      String service,
      String description,
      SortedMap<Integer, Integer> ports,
      SortedSet<Integer> other) {
    public Member {
      ports = new TreeMap<>(ports);
      other = new TreeSet<>(other);
    }
  }

  /**
   * The store that the agents use.
   *
   * @param members its servers; none if faults cannot target it
   * @param gateways the services that pass requests on to them, except nodes
   */
  public record Store(StoreKind kind, List<Member> members, List<Member> gateways) {
    public Store {
      members = List.copyOf(members);
      gateways = List.copyOf(gateways);
    }
  }

  /**
   * How clients reach the nodes.
   *
   * @param through the services between clients and nodes, except nodes
   * @param writes where clients enter for writes; nowhere if they have the list of the nodes, and
   *     connect to their ports for writes, or without such ports to the servers
   * @param reads where clients enter for reads from replicas; nowhere also if no port leads to one
   * @param readsIncludePrimary whether those reads may also reach the primary
   * @param balance of the port for reads; empty if it is unknown
   */
  public record Route(
      List<Member> through,
      Entries writes,
      Entries reads,
      boolean readsIncludePrimary,
      Optional<ProxyPlan.Balance> balance) {
    public static final Route DIRECT =
        new Route(List.of(), Entries.NONE, Entries.NONE, false, Optional.empty());

    public Route {
      through = List.copyOf(through);
    }

    public boolean isDirect() {
      return writes.services().isEmpty();
    }
  }

  /**
   * Where clients enter a route.
   *
   * @param services in order of preference
   * @param database the name under which a pooler offers the clients' database, if it has another
   */
  public record Entries(List<String> services, Optional<String> database) {
    public static final Entries NONE = new Entries(List.of(), Optional.empty());

    public Entries {
      services = List.copyOf(services);
    }
  }

  /**
   * The high-availability agent of the nodes.
   *
   * @param program such as {@code patroni} or {@code repmgrd}; empty if none was recognized
   * @param timing the values in effect; empty for an agent without Patroni's REST API
   * @param keyPrefix of its keys in the store, such as {@code /service/demo/}; empty if unknown
   */
  public record Agent(
      AgentPlan.Kind kind,
      Optional<String> program,
      Optional<Timing> timing,
      Optional<String> keyPrefix) {}

  /** Patroni's {@code ttl}, {@code loop_wait} and {@code retry_timeout}. */
  public record Timing(Duration timeToLive, Duration loopWait, Duration retryTimeout) {}

  /** A user of PostgreSQL and the name of its database on the nodes. */
  public record Clients(String user, String database) {}

  /**
   * @param untilHealthy from the start of the services until the cluster was healthy
   * @param discovery from then until everything else was known
   */
  public record Elapsed(Duration untilHealthy, Duration discovery) {}
}
