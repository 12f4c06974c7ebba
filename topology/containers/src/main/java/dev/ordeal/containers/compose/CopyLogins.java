package dev.ordeal.containers.compose;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.Logins;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.inspection.LoginSearch.Unavailable;
import dev.ordeal.live.inspection.LoginWait;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the two logins that a run needs in a starting copy: a superuser at the nodes, and one for
 * the clients where they enter the route. Those of the environment file are only verified.
 */
final class CopyLogins {
  /** The workload's tables get a schema of their own. */
  private static final String SCHEMA = "ordeal";

  /** Tries logins. */
  interface Servers {
    Outcome atNode(NodeName node, List<Credentials> candidates, List<String> databases);

    Outcome atEntry(Link entry, List<Credentials> candidates, List<String> databases);
  }

  private final EnvironmentPlan plan;
  private final ComposePlan compose;
  private final Servers servers;
  private final LoginWait refusals;
  private Optional<Accepted> superuser = Optional.empty();
  private Optional<Accepted> clients = Optional.empty();

  CopyLogins(EnvironmentPlan plan, World world, Servers servers) {
    this.plan = plan;
    this.compose = plan.compose().orElseThrow();
    this.servers = servers;
    this.refusals = new LoginWait(world);
  }

  /**
   * Makes one attempt to log in at a node. If the file gives a login for the clients, a run can do
   * without a superuser.
   *
   * @return what is still missing
   * @throws dev.ordeal.environment.UnsupportedProject if a refusal is final
   */
  List<String> trySuperuser(FoundLogins found, List<RunningService> services) {
    Optional<DatabaseLogin> given = compose.logins().superuser();
    boolean optional = given.isEmpty() && compose.logins().workload().isPresent();
    List<Credentials> candidates =
        given.map(login -> List.of(credentials(login))).orElseGet(found::candidates);
    List<String> databases =
        given
            .map(DatabaseLogin::database)
            .or(compose::database)
            .map(database ->
                given.isPresent() ? List.of(database) : first(database, found.databases()))
            .orElseGet(found::databases);
    if (optional) {
      // Something to try where nothing was found.
      candidates = first(credentials(compose.logins().workload().orElseThrow()), candidates);
    }
    List<String> missing = new ArrayList<>();
    Optional<Map.Entry<NodeName, Outcome>> answered = Optional.empty();
    for (NodeName node : plan.nodes()) {
      Outcome outcome = servers.atNode(node, candidates, databases);
      if (outcome instanceof Accepted accepted && (accepted.superuser() || given.isPresent())) {
        superuser = Optional.of(accepted);
        return done();
      } else if (outcome instanceof Unavailable unavailable) {
        missing.add(node + ": " + unavailable.message());
      } else if (answered.isEmpty()) {
        answered = Optional.of(Map.entry(node, outcome));
      }
    }
    if (answered.isEmpty()) {
      refusals.reset();
      return missing;
    }
    if (optional) {
      return done();
    }
    String node = answered.get().getKey().value();
    return List.of(
        answered.get().getValue() instanceof Refused refused
            ? refusals.refused(node, refused, "superuser", given.isPresent(), services)
            : refusals.missing(
                node + " accepted no superuser among the logins found in the project",
                "give one as `compose.logins.superuser` in the environment file",
                services));
  }

  /**
   * As {@link #trySuperuser}, for the clients.
   *
   * @param pooled whether the route may have a pooler, which has users and databases of its own;
   *     otherwise the nodes are asked, because the route need not work
   */
  List<String> tryClients(FoundLogins found, List<RunningService> services, boolean pooled) {
    Optional<DatabaseLogin> given = compose.logins().workload();
    Optional<Login> known = superuser.map(Accepted::login);
    List<Credentials> candidates =
        given.isPresent()
            ? List.of(credentials(given.get()))
            : first(credentials(known.orElseThrow()), found.candidates());
    List<String> databases =
        alias()
            .filter(_ -> pooled)
            .or(() -> given.map(DatabaseLogin::database))
            .or(compose::database)
            .map(List::of)
            .orElseGet(() -> first(known.orElseThrow().database(), found.databases()));
    List<String> missing =
        new ArrayList<>(pooled ? startingNodes(candidates.getFirst()) : List.of());
    if (!missing.isEmpty()) {
      refusals.reset();
      return missing;
    }
    Optional<Map.Entry<String, Refused>> refusal = Optional.empty();
    List<Link> direct = Link.between(Link.CLIENTS, plan.nodes(), List.of(ServicePorts.POSTGRESQL));
    for (Link entry : pooled ? plan.writeLinks() : direct) {
      switch (servers.atEntry(entry, candidates, databases)) {
        case Accepted accepted -> {
          clients = Optional.of(accepted);
          return done();
        }
        case Refused refused ->
            refusal = refusal.or(() -> Optional.of(Map.entry(entry.destination(), refused)));
        case Unavailable unavailable ->
            missing.add(entry.destination() + ": " + unavailable.message());
      }
    }
    if (refusal.isEmpty()) {
      refusals.reset();
      return missing;
    }
    var refused = refusal.get();
    return List.of(
        refusals.refused(
            refused.getKey(), refused.getValue(), "clients", given.isPresent(), services));
  }

  /** Pgpool may detach a node for good if a client arrives while the node is still starting. */
  private List<String> startingNodes(Credentials login) {
    List<String> database = List.of(superuser().map(Login::database).orElse("postgres"));
    List<String> starting = new ArrayList<>();
    for (NodeName node : plan.nodes()) {
      if (servers.atNode(node, List.of(login), database) instanceof Unavailable unavailable) {
        starting.add(node + ": " + unavailable.message());
      }
    }
    return starting;
  }

  private List<String> done() {
    refusals.reset();
    return List.of();
  }

  /** The name under which a pooler offers the database, if the environment file gives one. */
  private Optional<String> alias() {
    return plan.route() instanceof ClientRoute.Hops hops
        ? hops.forWrites().database()
        : Optional.empty();
  }

  /** The superuser in the database where it was accepted, after {@link #trySuperuser}. */
  Optional<Login> superuser() {
    return superuser.map(Accepted::login);
  }

  /** The logins of PostgreSQL, after {@link #tryClients}. */
  Logins logins() {
    Accepted accepted = clients.orElseThrow();
    Login inDatabase = forTables(accepted.login(), accepted.database());
    Optional<Login> own = superuser().map(login -> forTables(login, accepted.database()));
    // The sessions put in the file's alias themselves.
    Login workload =
        alias().isPresent() ? inDatabase : forTables(accepted.login(), accepted.login().database());
    return new Logins(workload, own.orElse(inDatabase), own, Optional.empty());
  }

  private static Login forTables(Login login, String database) {
    Map<String, String> properties = new HashMap<>(login.properties());
    properties.put(WorkloadTables.SCHEMA, SCHEMA);
    return new Login(database, login.user(), login.password(), properties);
  }

  private static Credentials credentials(DatabaseLogin login) {
    return new Credentials(login.user(), login.password());
  }

  private static Credentials credentials(Login login) {
    return new Credentials(login.user(), login.password());
  }

  private static <T> List<T> first(T first, List<T> others) {
    return Stream.concat(Stream.of(first), others.stream()).distinct().toList();
  }
}
