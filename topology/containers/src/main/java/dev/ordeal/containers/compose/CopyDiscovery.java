package dev.ordeal.containers.compose;

import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.inspection.AdmittedAddress;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.LoginSearch;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Watches a copy start, until everything that its environment file leaves open can be read from the
 * running services. What it finds stays in memory.
 */
final class CopyDiscovery implements CopyLogins.Servers {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Each look costs a command in every service, while the services need the processors. */
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(2);

  private static final Duration IDLE_LOOK_INTERVAL = Duration.ofSeconds(5);
  private static final int CONNECT_MILLIS = 500;

  private static final Logger LOG = Logger.getLogger(CopyDiscovery.class.getName());

  private final EnvironmentPlan plan;
  private final World world;
  private final CopyContainers containers;
  private final Inspector inspector;
  private final CopyLogins logins;
  private final Set<String> reported = new HashSet<>();
  private Optional<Look> latest = Optional.empty();
  private Moment nextIdleLook;
  private Moment nextAddressSearch;

  private record Look(Moment at, InspectedCopy services, FoundLogins found) {
    List<RunningService> all() {
      return services.all();
    }
  }

  CopyDiscovery(EnvironmentPlan plan, World world, CopyContainers containers, Inspector inspector) {
    this.plan = plan;
    this.world = world;
    this.containers = containers;
    this.inspector = inspector;
    this.logins = new CopyLogins(plan, world, this);
    this.nextIdleLook = world.monotonic().plus(IDLE_LOOK_INTERVAL);
    this.nextAddressSearch = world.monotonic();
  }

  CopyLogins logins() {
    return logins;
  }

  /** Waits until a node accepts a login. */
  void awaitServer(Wait wait) {
    poll(
        wait,
        "a node to accept a login",
        () -> {
          if (plan.nodes().stream().anyMatch(this::listens)) {
            Look look = recentLook();
            return logins.trySuperuser(look.found(), look.all());
          }
          if (world.monotonic().isAfter(nextIdleLook)) {
            look();
            nextIdleLook = world.monotonic().plus(IDLE_LOOK_INTERVAL);
          }
          latest = Optional.empty();
          return List.of("PostgreSQL does not listen on any node yet");
        });
  }

  /** Waits until the proxies listen and the clients can log in, after {@link #awaitServer}. */
  DiscoveredCopy awaitRoute(Wait wait) {
    List<DiscoveredCopy> result = new ArrayList<>();
    poll(
        wait,
        "the route to accept a login",
        () -> {
          List<String> missing = new CopyFit(latestLook().services()).startingProxies();
          if (missing.isEmpty()) {
            missing =
                logins.tryClients(
                    latestLook().found(), latestLook().all(), latestLook().services().mayPool());
          }
          if (missing.isEmpty()) {
            new CopyFit(latestLook().services()).warnings().forEach(LOG::warning);
            DiscoveredCopy found = discovered(latestLook());
            // A program such as confd may have added HAProxy's servers since that look.
            boolean isComplete = found.proxies().keySet().containsAll(plan.proxyNames());
            result.add(isComplete ? found : discovered(look()));
          } else {
            recentLook();
          }
          return missing;
        });
    return result.getFirst();
  }

  private DiscoveredCopy discovered(Look look) {
    return DiscoveredCopy.of(world, look.services(), containers.addresses(), inspector, logins);
  }

  /** Checks that the file names all nodes, when the cluster is steady. */
  void checkNodes(Wait wait) {
    poll(
        wait,
        "the services to be inspected",
        () -> {
          List<String> members = InspectedCopy.services(plan, plan.members());
          if (!members.containsAll(inspector.running())) {
            new CopyFit(look().services()).checkNodes();
          }
          return List.of();
        });
  }

  /** A container may end while its files are read; the next look is without it. */
  private void poll(Wait wait, String subject, Supplier<List<String>> attempt) {
    wait.until(
        subject,
        () -> {
          List<String> missing;
          try {
            missing = attempt.get();
          } catch (UnsupportedProject e) {
            throw e;
          } catch (EnvironmentFailed e) {
            latest = Optional.empty();
            missing = List.of(String.valueOf(e.getMessage()));
          }
          if (!missing.isEmpty()) {
            world.sleep(POLL_INTERVAL);
          }
          return missing;
        });
  }

  private Look latestLook() {
    return latest.orElseGet(this::look);
  }

  private Look recentLook() {
    return latest
        .filter(look -> world.monotonic().isBefore(look.at().plus(LOOK_INTERVAL)))
        .orElseGet(this::look);
  }

  private Look look() {
    InspectedCopy services = InspectedCopy.inspect(plan, inspector);
    services.unreadable().values().stream().filter(reported::add).forEach(LOG::warning);
    FoundLogins found = FoundLogins.in(services.all());
    containers.mask().add(found);
    new CopyFit(services).checkPorts();
    var look = new Look(world.monotonic(), services, found);
    latest = Optional.of(look);
    return look;
  }

  private boolean listens(NodeName node) {
    try (var socket = new Socket()) {
      socket.connect(server(node).socketAddress(), CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private Endpoint server(NodeName node) {
    return containers.addresses().of(node, ServicePorts.POSTGRESQL);
  }

  @Override
  public Outcome atNode(NodeName node, List<Credentials> candidates, List<String> databases) {
    Supplier<Outcome> search = () -> LoginSearch.at(server(node)).find(candidates, databases);
    Outcome outcome = search.get();
    if (AdmittedAddress.isNeeded(outcome) && !world.monotonic().isBefore(nextAddressSearch)) {
      outcome = admittedAddress().search(outcome, search);
      nextAddressSearch = world.monotonic().plus(LOOK_INTERVAL);
    }
    return outcome;
  }

  private AdmittedAddress admittedAddress() {
    CopyAddresses addresses = containers.addresses();
    List<NodeName> members =
        Stream.concat(plan.proxyNames().stream(), plan.nodes().stream()).toList();
    return new AdmittedAddress(
        plan.nodes().stream()
            .map(node ->
                new AdmittedAddress.Server(containers.plug(node).owner(), server(node).port()))
            .toList(),
        addresses.ofToxiproxy().values(),
        Stream.concat(
                members.stream().flatMap(member -> addresses.upstreams(member).stream()),
                latestLook().all().stream().flatMap(service -> service.addresses().stream()))
            .distinct()
            .toList());
  }

  @Override
  public Outcome atEntry(Link entry, List<Credentials> candidates, List<String> databases) {
    return LoginSearch.at(containers.addresses().listen(entry)).find(candidates, databases);
  }
}
