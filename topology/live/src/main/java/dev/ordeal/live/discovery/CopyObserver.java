package dev.ordeal.live.discovery;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Takes snapshots of what all services in the copy of a Compose project are running, to discover
 * its cluster.
 */
final class CopyObserver {
  private final SurveyedServices copy;
  private final SurveyLogins logins;

  /** By service and number of restarts, since the processes of a new container reuse their IDs. */
  private final Map<String, ServiceObserver> observers = new ConcurrentHashMap<>();

  /** The agent that an earlier look has seen, by service. */
  private final Map<String, String> agents = new ConcurrentHashMap<>();

  private SortedMap<String, RunningService> running = new TreeMap<>();
  private AddressBook book = new AddressBook(List.of(), List.of());

  CopyObserver(SurveyedServices copy, SurveyLogins logins) {
    this.copy = copy;
    this.logins = logins;
  }

  /**
   * The services in the order of their names.
   *
   * @param healthy whether the previous look found the cluster healthy
   * @throws EnvironmentFailed also if a container has ended during the look
   */
  List<SeenService> look(boolean healthy) {
    running = copy.inspect(_ -> true);
    List<ServiceState> states = copy.states();
    book = new AddressBook(states, running.values());
    logins.lookAt(running.values());
    boolean cloning =
        ClusterPrograms.anyClones(
            running.values().stream()
                .flatMap(service -> service.processes().stream())
                .map(RunningProcess::program)
                .toList());
    var look = new ServiceObserver.Look(book, cloning, healthy);
    Map<String, SeenService> seen = new ConcurrentHashMap<>();
    Parallel.forEach(
        states,
        state -> seen.put(state.service(), look(state.within(book.owner(state.service())), look)));
    List<SeenService> all = List.copyOf(new TreeMap<>(seen).values());
    all.forEach(each -> each.agent().ifPresent(agent -> agents.put(each.name(), agent)));
    return all.stream().map(service -> service.withGuests(all)).toList();
  }

  private SeenService look(ServiceState state, ServiceObserver.Look look) {
    RunningService service = running.get(state.service());
    if (!state.runs()) {
      return ServiceObserver.notRunning(state, Optional.ofNullable(agents.get(state.service())));
    }
    if (service == null) {
      return ServiceObserver.notRunning(state.justStarted(), Optional.empty());
    }
    return observers
        .computeIfAbsent(
            state.service() + "/" + state.restarts(), _ -> new ServiceObserver(copy, logins))
        .look(state, service, look);
  }

  /** Empty if {@code service} did not run in the last look, or could not be inspected. */
  Optional<RunningService> running(String service) {
    return Optional.ofNullable(running.get(service));
  }

  /** The services that listen in the network namespace of {@code owner}. */
  private Stream<RunningService> within(String owner) {
    return running.values().stream().filter(each -> book.owner(each.name()).equals(owner));
  }

  /** Where this machine reached {@code port} in the last look. */
  Optional<Endpoint> endpoint(ProxyPort port) {
    return within(port.service())
        .flatMap(service ->
            service.listeners().stream()
                .filter(listener -> listener.port() == port.port())
                .flatMap(listener -> ServiceObserver.endpoint(service, listener).stream()))
        .findFirst();
  }

  /** Where the program that listens on {@code port} is connected to now. */
  List<TargetPort> connections(ProxyPort port) {
    return copy.inspect(name -> book.owner(name).equals(port.service())).values().stream()
        .flatMap(service ->
            service.listeners().stream()
                .filter(listener -> listener.port() == port.port())
                .flatMap(listener ->
                    ServiceObserver.connections(service, book).stream()
                        .filter(each ->
                            each.program().equals(ServiceObserver.program(listener.process())))))
        .map(SeenService.Connection::target)
        .distinct()
        .toList();
  }
}
