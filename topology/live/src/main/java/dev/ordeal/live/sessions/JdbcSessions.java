package dev.ordeal.live.sessions;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.HostList.Target;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.DurationText;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Opens sessions of clients, normally through the clients' links. */
public final class JdbcSessions implements Sessions {
  private final Function<Entry, HostList> hostsOf;
  private final Map<Entry, HostList> hosts = new ConcurrentHashMap<>();
  private final ServingNodes nodes;
  private final WorkloadStatements onPrimary;
  private final WorkloadStatements onReplicas;
  private final Optional<String> readerAddress;

  /**
   * Sessions at one endpoint for each entry, served by nodes that have addresses of their own.
   *
   * @param endpoints the endpoint of each entry; may throw an IllegalArgumentException for an entry
   */
  public JdbcSessions(Addresses addresses, Function<Entry, Endpoint> endpoints, Login login) {
    this(
        entry -> new HostList(List.of(endpoints.apply(entry)), Target.ANY, login),
        new ServingNodes(addresses::memberAt, List.of(), _ -> Optional.empty()),
        login,
        Optional.empty());
  }

  private JdbcSessions(
      Function<Entry, HostList> hostsOf,
      ServingNodes nodes,
      Login login,
      Optional<String> readerAddress) {
    this.hostsOf = hostsOf;
    this.nodes = nodes;
    this.readerAddress = readerAddress;
    String schema = login.properties().get(WorkloadTables.SCHEMA);
    String prefix =
        login.properties().getOrDefault(WorkloadTables.PREFIX, schema == null ? "" : schema + ".");
    onPrimary = new WorkloadStatements(prefix, true);
    onReplicas = new WorkloadStatements(prefix, false);
  }

  /**
   * Sessions that reach the clients' route through the links of the environment.
   *
   * @param consumer a login that may use replication slots
   */
  public static Sessions throughLinks(
      EnvironmentPlan plan, Addresses addresses, Login login, Optional<Login> consumer) {
    var nodes =
        new ServingNodes(
            addresses::memberAt, plan.nodes(), node -> startTime(addresses, node, login));
    Optional<SlotAccess> slots =
        consumer.map(own ->
            new SlotAccess(
                () -> toSlots(new Route(plan, addresses, own, Optional.empty(), nodes))));
    return new Route(plan, addresses, login, slots, nodes).sessions(0, addresses::listen);
  }

  /** A stream passes by a pooler in front, which could never be paused otherwise. */
  private static HostList toSlots(Route route) {
    return route.plan.frontPooler().isPresent()
        ? new HostList(
            route.plan.route().writes(route.plan.nodes()).stream()
                .map(route.addresses::listen)
                .toList(),
            Target.ANY,
            route.login)
        : route.sessions(0, route.addresses::listen).sessions.hostsOf.apply(new Entry.Primary());
  }

  /**
   * Sessions at the URLs of a cluster that already runs.
   *
   * @param nodes none if only the route is known
   * @param direct the login at the nodes' own addresses
   */
  public static Sessions atUrls(
      UrlRoute writes, UrlRoute reads, List<NodeName> nodes, Addresses addresses, Login direct) {
    Map<Entry, ConnectionBudget> budgets = new ConcurrentHashMap<>();
    Function<Entry, ConnectionBudget> budgetOf =
        entry -> budgets.computeIfAbsent(entry, _ -> writes.newBudget());
    var sessions =
        new JdbcSessions(
            entry ->
                switch (entry) {
                  case Entry.Primary _ -> writes.hosts(budgetOf.apply(entry));
                  case Entry.Replicas _ -> reads.hosts(budgetOf.apply(entry));
                  case Entry.Beside(var node) ->
                      new HostList(
                          List.of(addresses.of(node, ServicePorts.POSTGRESQL)), Target.ANY, direct);
                },
            new ServingNodes(
                addresses::memberAt, nodes, node -> startTime(addresses, node, direct)),
            direct,
            Optional.empty());
    return new Sessions() {
      @Override
      public Session open(Entry entry, Duration limit) throws SessionFailure {
        return new BudgetedSession(sessions.open(entry, limit), budgetOf.apply(entry));
      }

      @Override
      public boolean areScarce() {
        return true;
      }

      @Override
      public boolean areShared() {
        return true;
      }
    };
  }

  private record Route(
      EnvironmentPlan plan,
      Addresses addresses,
      Login login,
      Optional<SlotAccess> slots,
      ServingNodes nodes) {
    boolean hasClientAddresses() {
      return plan.readLinks().stream().anyMatch(link -> ClientAddresses.areSentOn(plan, link));
    }

    OfRoute sessions(int client, Function<Link, Endpoint> endpoints) {
      Optional<String> address =
          Optional.of(ClientAddresses.of(client)).filter(_ -> hasClientAddresses());
      Function<Entry, HostList> hostsOf =
          entry -> {
            Login usual = onRoute(plan, entry, login);
            Optional<Endpoint> virtual = addresses.virtualEndpoint(plan, entry);
            if (virtual.isPresent()) {
              return new HostList(List.of(virtual.get()), Target.ANY, usual);
            }
            return new HostList(
                entry.links(plan).stream().map(endpoints).toList(),
                target(plan, entry),
                address
                    .filter(_ -> entry instanceof Entry.Replicas)
                    .map(own -> ClientAddresses.from(own, usual))
                    .orElse(usual));
          };
      return new OfRoute(this, new JdbcSessions(hostsOf, nodes, login, address));
    }
  }

  private record OfRoute(Route route, JdbcSessions sessions) implements Sessions {
    @Override
    public ChangeStream openChangeStream(String slot, Duration limit) throws SessionFailure {
      return route.slots.isEmpty()
          ? Sessions.super.openChangeStream(slot, limit)
          : route.slots.get().open(slot, limit);
    }

    @Override
    public void createFailoverSlot(String slot, Duration limit) throws SessionFailure {
      if (route.slots.isEmpty()) {
        Sessions.super.createFailoverSlot(slot, limit);
      } else {
        route.slots.get().createFailoverSlot(slot, limit);
      }
    }

    @Override
    public Session open(Entry entry, Duration limit) throws SessionFailure {
      if (entry instanceof Entry.Replicas && !route.plan.takesReads()) {
        throw new SessionFailure(
            ClientOutcome.DEFINITE, "no-port", "the proxy has no port for reads", null);
      }
      return sessions.open(entry, limit);
    }

    @Override
    public boolean areScarce() {
      return !route.plan.offers(Capability.MANAGED_SETTINGS);
    }

    @Override
    public boolean areLoginsExpensive() {
      return true;
    }

    @Override
    public Sessions ofClient(int number) {
      return route.hasClientAddresses() ? route.sessions(number, route.addresses::listen) : this;
    }

    @Override
    public Sessions ofIdleClients() {
      return route.plan.route() instanceof ClientRoute.Proxied
          ? route.sessions(0, route.addresses::upstream)
          : this;
    }
  }

  /** The login as clients use it on {@code link}, which may lead to a pooler. */
  public static Login onLink(EnvironmentPlan plan, Link link, Login login) {
    return switch (link.port()) {
      case ServicePorts.PROXY_PRIMARY -> onRoute(plan, new Entry.Primary(), login);
      case ServicePorts.PROXY_REPLICAS -> onRoute(plan, new Entry.Replicas(), login);
      default -> login;
    };
  }

  private static Target target(EnvironmentPlan plan, Entry entry) {
    boolean isDirect = plan.route() instanceof ClientRoute.Direct;
    return switch (entry) {
      case Entry.Primary _ when isDirect -> Target.PRIMARY;
      case Entry.Replicas _ when isDirect -> Target.REPLICA;
      default -> Target.ANY;
    };
  }

  /**
   * Any hop of a copy may be a pooler. PgBouncer refuses {@code search_path} as a startup
   * parameter, and in transaction mode it may not know a statement that was prepared by name.
   */
  private static Login onRoute(EnvironmentPlan plan, Entry entry, Login login) {
    if (plan.offers(Capability.KNOWN_CONNECTIONS) && plan.pooler().isEmpty()) {
      return login;
    }
    Map<String, String> properties = new HashMap<>(login.properties());
    properties.remove(WorkloadTables.SCHEMA);
    properties.put("prepareThreshold", "0");
    return new Login(
        entry.database(plan).orElse(login.database()), login.user(), login.password(), properties);
  }

  private static Optional<Long> startTime(Addresses addresses, NodeName node, Login login) {
    try {
      return SingleStatement.execute(
              addresses.of(node, ServicePorts.POSTGRESQL),
              login,
              "select " + Sql.START_TIME,
              ServingNodes.LIMIT.multipliedBy(2))
          .map(Long::parseLong);
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  @Override
  public Session open(Entry entry, Duration limit) throws SessionFailure {
    // A node may have got another address.
    HostList list =
        entry instanceof Entry.Beside
            ? hostsOf.apply(entry)
            : hosts.computeIfAbsent(entry, hostsOf);
    try {
      return new JdbcSession(
          list.open(limit),
          entry instanceof Entry.Replicas ? onReplicas : onPrimary,
          nodes,
          readerAddress.filter(_ -> entry instanceof Entry.Replicas));
    } catch (SQLTimeoutException e) {
      throw new SessionFailure(
          ClientErrors.ofOpening(),
          ClientErrors.TIMEOUT,
          "no session within " + DurationText.of(limit),
          e);
    } catch (SQLException e) {
      throw new SessionFailure(
          ClientErrors.ofOpening(), ClientErrors.name(e), String.valueOf(e.getMessage()), e);
    }
  }
}
