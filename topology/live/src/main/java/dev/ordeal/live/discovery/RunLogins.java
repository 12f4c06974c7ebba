package dev.ordeal.live.discovery;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.Logins;
import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.inspection.LoginSearch.Unavailable;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the two logins that a run needs in a starting Compose copy: a superuser at the nodes, and
 * one for the clients where they enter the route. Those of the environment file are only verified.
 */
final class RunLogins {
  /** The workload's tables get a schema of their own. */
  private static final String SCHEMA = "ordeal";

  private final DeclaredCluster cluster;
  private final ComposePlan.Logins given;
  private final SurveyedServices copy;
  private final SurveyLogins search;
  private Optional<Accepted> superuser = Optional.empty();
  private Optional<Accepted> clients = Optional.empty();

  RunLogins(DeclaredCluster cluster, SurveyedServices copy, SurveyLogins search) {
    this.cluster = cluster;
    this.given = cluster.file().logins();
    this.copy = copy;
    this.search = search;
  }

  /** Tries every node. With a login for the clients in the file, a superuser is optional. */
  List<Obstacle> trySuperuser() {
    Map<String, Outcome> outcomes = new LinkedHashMap<>();
    for (NodeName node : cluster.plan().nodes()) {
      Endpoint server = cluster.addresses().of(node, ServicePorts.POSTGRESQL);
      Outcome outcome =
          copy.fromAdmittedAddress(
              cluster.member(node).service(), server.port(), () -> superuserAt(server));
      if (outcome instanceof Accepted login
          && (login.superuser() || given.superuser().isPresent())) {
        superuser = Optional.of(login);
      }
      outcomes.put(node.value(), outcome);
    }
    if (superuser.isPresent() || (given.superuser().isEmpty() && given.workload().isPresent())) {
      outcomes.values().removeIf(outcome -> !(outcome instanceof Unavailable));
    }
    return obstacles(outcomes, "superuser", given.superuser().isPresent());
  }

  private Outcome superuserAt(Endpoint server) {
    if (given.superuser().isPresent()) {
      return search.verify(server, given.superuser().get(), given.superuser().get().database());
    }
    Outcome outcome = search.bestAt(server, cluster.file().database());
    return outcome instanceof Refused && cluster.file().database().isPresent()
        ? search.bestAt(server, Optional.empty())
        : outcome;
  }

  /**
   * @param pooled whether the route may have a pooler, which has users and databases of its own;
   *     otherwise the nodes are asked, because the route need not work
   */
  List<Obstacle> tryClients(boolean pooled) {
    EnvironmentPlan plan = cluster.plan();
    Optional<String> alias = alias().filter(_ -> pooled);
    Map<String, Outcome> outcomes = new LinkedHashMap<>();
    List<Link> direct = Link.between(Link.CLIENTS, plan.nodes(), List.of(ServicePorts.POSTGRESQL));
    for (Link link : pooled ? plan.writeLinks() : direct) {
      Endpoint entry = cluster.addresses().listen(link);
      Outcome outcome =
          given
              .workload()
              .map(login -> search.verify(entry, login, alias.orElse(login.database())))
              .orElseGet(() -> search.bestAt(entry, alias.or(cluster.file()::database)));
      if (outcome instanceof Accepted accepted) {
        clients = Optional.of(accepted);
        return List.of();
      }
      outcomes.put(link.destination(), outcome);
    }
    return obstacles(outcomes, "clients", given.workload().isPresent());
  }

  private List<Obstacle> obstacles(Map<String, Outcome> outcomes, String login, boolean isGiven) {
    String key = "`compose.logins." + login + "`";
    String refusal =
        isGiven
            ? "%s refused the login of user '%s' from the environment file: %s"
            : "%s refused every login found in the project, such as that of user '%s': %s";
    List<Obstacle> obstacles = new ArrayList<>();
    outcomes.forEach((place, outcome) ->
        obstacles.add(
            switch (outcome) {
              case Unavailable(String message, _) ->
                  Obstacle.step(
                      place
                          + " accepts no session yet: "
                          + message.replaceFirst("\\. Check that.*", ""));
              case Refused refused ->
                  search.refusal(
                      refusal.formatted(place, refused.user(), refused.message()),
                      hint(refused, key, isGiven));
              case Accepted _ ->
                  search.refusal(
                      place + " accepted no superuser among the logins found in the project",
                      "give one as " + key + " in the environment file");
            }));
    return obstacles;
  }

  private static String hint(Refused refused, String key, boolean given) {
    return switch (refused.cause()) {
      case RULES ->
          "pg_hba.conf admits it neither with nor without TLS; add a line for the project's"
              + " network";
      case CERTIFICATE ->
          "client certificates are not supported; let pg_hba.conf admit a user by password, and"
              + " give that user as "
              + key;
      case DATABASE -> "set `database` of " + key + " to a database that the user can connect to";
      case PASSWORD ->
          given
              ? "correct " + key + ", or remove it to use the login that the project itself has"
              : "give the user and the password as " + key + " in the environment file";
    };
  }

  /** The name under which a pooler offers the database, if the environment file gives one. */
  private Optional<String> alias() {
    return cluster.plan().route() instanceof ClientRoute.Hops hops
        ? hops.forWrites().database()
        : Optional.empty();
  }

  /** The logins of PostgreSQL, after {@link #tryClients}. */
  Logins logins() {
    Accepted accepted = clients.orElseThrow();
    Login inDatabase = forTables(accepted.login(), accepted.database());
    Optional<Login> own = superuser.map(each -> forTables(each.login(), accepted.database()));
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
}
