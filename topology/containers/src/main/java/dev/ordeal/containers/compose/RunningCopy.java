package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.discovery.ServiceState;
import dev.ordeal.live.discovery.SurveyedServices;
import dev.ordeal.live.inspection.AdmittedAddress;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.live.inspection.LoginSearch;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.probes.HaproxyProbe;
import dev.ordeal.names.NodeName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the discovery of a cluster access to the running containers of a Compose project's copy.
 */
class RunningCopy implements SurveyedServices {
  private static final Logger LOG = Logger.getLogger(RunningCopy.class.getName());
  private static final Pattern ERROR =
      Pattern.compile("(?i)error|fatal|alert|panic|exception|fail");

  final Inspector inspector;
  private final EnvironmentPlan plan;
  private final ComposePlan compose;
  private final CopyContainers containers;
  private final ServiceStates states;
  private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

  RunningCopy(EnvironmentPlan plan, CopyContainers containers) {
    ContainerEngine engine = ContainerEngine.connect();
    this.plan = plan;
    this.compose = ComposePlan.of(plan);
    this.containers = containers;
    states = new ServiceStates(engine, containers, containers.original());
    inspector = new Inspector(engine, containers.id(), plan.images().toxiproxy());
  }

  @Override
  public boolean hasStarted() {
    return true;
  }

  @Override
  public List<ServiceState> states() {
    return states.all();
  }

  /** A run needs nothing from the members of the store, and may do without any other service. */
  @Override
  public SortedMap<String, RunningService> inspect(Predicate<String> wanted) {
    List<String> store = services(plan.store().members());
    return inspector.inspectAll(
        wanted.and(service -> !store.contains(service)),
        (service, failure) -> {
          if (unreadable.add(service)) {
            LOG.warning(failure.getMessage());
          }
        });
  }

  private List<String> services(List<NodeName> members) {
    return members.stream()
        .map(each -> containers.addresses().member(each.value()).service())
        .toList();
  }

  @Override
  public LoginSearch.Outcome fromAdmittedAddress(
      String service, int port, Supplier<LoginSearch.Outcome> search) {
    CopyAddresses addresses = containers.addresses();
    List<String> candidates =
        Stream.of(
                services(plan.proxyNames()),
                services(plan.nodes()),
                containers.model().path("services").propertyNames())
            .flatMap(Collection::stream)
            .filter(other -> !other.equals(service))
            .flatMap(other -> addresses.ofService(other).values().stream())
            .distinct()
            .toList();
    return new AdmittedAddress(
            containers.networkOwnerOf(service), port, addresses.ofToxiproxy().values(), candidates)
        .search(search);
  }

  @Override
  public HaproxyProbe.Relay relayIn(RunningService service) {
    return (port, target) -> inspector.relay(service.name(), port, target);
  }

  @Override
  public void hide(FoundLogins found) {
    containers.mask().add(found);
  }

  @Override
  public String masked(String text) {
    return containers.mask().apply(text);
  }

  @Override
  public Optional<String> lastError(String service) {
    List<String> lines =
        Stream.ofNullable(states.containers().get(service))
            .flatMap(container -> containers.lastLines(container).stream())
            .toList()
            .reversed();
    return lines.stream()
        .filter(ERROR.asPredicate())
        .findFirst()
        .or(() -> lines.stream().findFirst().filter(_ -> !runs(service)));
  }

  private boolean runs(String service) {
    return states().stream().anyMatch(state -> state.service().equals(service) && state.runs());
  }

  @Override
  public EnvironmentFailed refusal(Optional<String> service, String reason, String hint) {
    ComposePlaces places = ComposePlaces.in(compose.project());
    return new UnsupportedProject(
        service.map(name -> places.of("services", name)).orElseGet(() -> places.of("services")),
        masked(reason),
        hint);
  }
}
