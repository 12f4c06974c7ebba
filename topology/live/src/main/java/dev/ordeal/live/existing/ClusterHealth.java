package dev.ordeal.live.existing;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.live.sessions.Sql;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.net.NetworkInterface;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Decides whether a user's running cluster is healthy enough for a drill's next fault. What cannot
 * be read counts against it.
 */
record ClusterHealth(
    EnvironmentPlan plan, MemberAddresses addresses, UrlRoute route, Login direct, Probes probes) {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final String IDENTIFIER = "select system_identifier from pg_control_system()";
  private static final String START = "select " + Sql.START_TIME;
  private static final String NOT_PERMITTED = "42501";

  private interface Query {
    List<String> run() throws SQLException;
  }

  /**
   * Why a server does not answer; empty if all do.
   *
   * @throws UnsupportedProject if one belongs to another cluster or refuses the login, which
   *     waiting cannot change
   */
  Optional<String> identify() {
    Map<String, Query> servers =
        new LinkedHashMap<>(Map.of(route.toString(), () -> route.column(LIMIT, IDENTIFIER)));
    addresses
        .plan()
        .members()
        .keySet()
        .forEach(name ->
            servers.put(
                name + " at " + addresses.member(new NodeName(name)).postgresql(),
                () -> ask(new NodeName(name), IDENTIFIER)));
    Optional<String> expected = addresses.plan().systemIdentifier();
    for (var server : servers.entrySet()) {
      try {
        String found = server.getValue().run().getFirst();
        if (!expected.orElse(found).equals(found)) {
          throw new UnsupportedProject(
              "%s belongs to another cluster: its system identifier is %s instead of %s; check the address"
                  .formatted(server.getKey(), found, expected.get()));
        }
        expected = Optional.of(found);
      } catch (SQLException e) {
        String reason = "could not query %s: %s".formatted(server.getKey(), OwnTables.reason(e));
        if (String.valueOf(e.getSQLState()).matches("28...|3D000|08004")) {
          throw new UnsupportedProject(
              reason + "; " + LoginAdvice.onTls(e).orElse("check the login and pg_hba.conf"));
        }
        if (!NOT_PERMITTED.equals(e.getSQLState())) {
          return Optional.of(reason);
        }
      }
    }
    return Optional.empty();
  }

  /** Empty if the cluster is healthy. */
  Optional<String> obstacle() {
    return identify().or(this::ofUnidentified).or(this::ofReplication).or(this::ofAgents);
  }

  /** The message of a drill that does not begin because of an {@link #obstacle}. */
  String refusal(String obstacle) {
    SortedMap<String, MemberEndpoints> members = new TreeMap<>();
    plan.nodes().forEach(node -> members.put(node.value(), addresses.member(node)));
    return UnresolvedNames.of(members)
        .map(names ->
            "could not check the health of the cluster: %s; %s"
                .formatted(names.cause("the environment file has"), names.remedy()))
        .orElse(
            "the cluster is not healthy: "
                + obstacle
                + "; no fault starts before that is repaired");
  }

  /** A server that hides its system identifier needs an agent that reports it. */
  private Optional<String> ofUnidentified() {
    for (NodeName node : plan.nodes()) {
      try {
        if (addresses.member(node).restApi().isEmpty()) {
          ask(node, IDENTIFIER);
        }
      } catch (SQLException e) {
        return Optional.of(
            "could not read the system identifier of %s: %s".formatted(node, OwnTables.reason(e)));
      }
    }
    return Optional.empty();
  }

  private Optional<String> ofReplication() {
    Probes.ClusterView view = probes.cluster(LIMIT);
    if (view.leader().isEmpty()) {
      return Optional.of("no single node is the leader");
    }
    NodeName leader = view.leader().get();
    for (NodeName node : plan.nodes()) {
      if (!node.equals(leader) && !view.streaming().contains(node)) {
        return writeWal(leader).or(() -> Optional.of(node + " does not stream from " + leader));
      }
    }
    try {
      if (!route.column(LIMIT, START).equals(ask(leader, START))) {
        return Optional.of(route + " does not lead to the primary " + leader);
      }
    } catch (SQLException e) {
      return Optional.of("could not query the primary: " + OwnTables.reason(e));
    }
    Optional<Lsn> written = probes.server(leader, LIMIT).lsn();
    long allowed = plan.replication().maximumLagOnFailoverBytes();
    return view.streaming().stream()
        .filter(node ->
            written
                .flatMap(goal ->
                    probes
                        .server(node, LIMIT)
                        .lsn()
                        .filter(own -> own.compareTo(goal) >= 0 || goal.minus(own) <= allowed))
                .isEmpty())
        .findFirst()
        .map(node -> node + " lags by more than `maximum-lag-on-failover`");
  }

  /**
   * Commits an empty transaction. An ordinary user cannot see that a replica streams until it has
   * received WAL, which an idle primary does not write.
   */
  private Optional<String> writeWal(NodeName leader) {
    try {
      ask(leader, "select txid_current()");
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of("could not query the primary: " + OwnTables.reason(e));
    }
  }

  private Optional<String> ofAgents() {
    try {
      for (NodeName node : plan.nodes()) {
        Optional<String> url = addresses.member(node).restApi();
        Optional<String> obstacle =
            url.isEmpty() ? Optional.empty() : ofAgent(node, new PatroniApi(url.get()));
        if (obstacle.isPresent()) {
          return obstacle;
        }
      }
      return Optional.empty();
    } catch (UnsupportedProject silent) {
      return Optional.of(String.valueOf(silent.getMessage()));
    } catch (SQLException e) {
      return Optional.of("could not query a server: " + OwnTables.reason(e));
    }
  }

  private Optional<String> ofAgent(NodeName node, PatroniApi api) throws SQLException {
    long now = Long.parseLong(ask(node, "select extract(epoch from now())::bigint").getFirst());
    JsonNode status = api.get("/patroni", "patroni");
    JsonNode cluster = api.get("/cluster", "members");
    String scope = status.at("/patroni/scope").asString("");
    if (!addresses.plan().cluster().orElse(scope).equals(scope)
        || addresses
            .plan()
            .systemIdentifier()
            .filter(id -> !id.equals(status.path("database_system_identifier").asString("")))
            .isPresent()) {
      return Optional.of("%s belongs to another cluster, named `%s`".formatted(api.url(), scope));
    }
    if (status.path("pause").asBoolean(false)
        || status.path("failsafe_mode_is_active").asBoolean(false)) {
      return Optional.of("the cluster is in maintenance or failsafe mode");
    }
    if (cluster.path("members").size() != plan.nodes().size()) {
      return Optional.of(
          "Patroni has %d members, but the environment file has %d"
              .formatted(cluster.path("members").size(), plan.nodes().size()));
    }
    JsonNode dynamic = api.get("/config", "");
    Optional<String> store = StoreHealth.seenBy(node.value(), status, dynamic, now);
    if (store.isPresent()) {
      return store;
    }
    if (plan.offers(Capability.SYNCHRONOUS_MODE) && ClusterDescription.standbys(dynamic) == 0) {
      return Optional.of("Patroni replicates asynchronously, unlike the environment file");
    }
    long lag =
        dynamic
            .path("maximum_lag_on_failover")
            .asLong(plan.replication().maximumLagOnFailoverBytes());
    if (cluster
        .path("members")
        .valueStream()
        .noneMatch(member ->
            !member.path("role").asString("").equals("leader")
                && !member.at("/tags/nofailover").asBoolean(false)
                && member.at("/tags/failover_priority").asInt(1) > 0
                && member.path("lag").asLong(Long.MAX_VALUE) <= lag)) {
      return Optional.of("no replica could be promoted");
    }
    long synchronous =
        cluster
            .path("members")
            .valueStream()
            .filter(member -> member.path("role").asString("").endsWith("_standby"))
            .count();
    return Optional.of("a synchronous standby is missing")
        .filter(_ ->
            synchronous < Math.min(ClusterDescription.standbys(dynamic), plan.nodes().size() - 1));
  }

  /**
   * Whether the route is a member's own address under another name, or a proxy on this machine;
   * also if that is unknown.
   */
  boolean clientsArriveLikeSensors() {
    var members =
        plan.nodes().stream()
            .map(node -> addresses.of(node, ServicePorts.POSTGRESQL).socketAddress())
            .toList();
    try {
      for (String host : addresses.plan().writes().with(System.getenv()).hosts()) {
        var entry = Endpoint.parse(host).socketAddress();
        if (entry.isUnresolved()
            || members.contains(entry)
            || NetworkInterface.getByInetAddress(entry.getAddress()) != null) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** Empty if the server does not answer. */
  Optional<String> startTime(NodeName node) {
    try {
      return ask(node, START).stream().findFirst();
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  private List<String> ask(NodeName node, String sql) throws SQLException {
    return SingleStatement.column(
        addresses.of(node, ServicePorts.POSTGRESQL), direct, List.of(sql), LIMIT);
  }
}
