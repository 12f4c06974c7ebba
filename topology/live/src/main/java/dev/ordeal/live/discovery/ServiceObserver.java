package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.discovery.SeenService.Connection;
import dev.ordeal.live.discovery.SeenService.Port;
import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.RunningService.Listener;
import dev.ordeal.live.inspection.SetupScripts;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Observes the programs, ports and connections of one Compose service during discovery. It
 * remembers what does not change while the same processes run.
 */
final class ServiceObserver {
  private static final List<String> SHELLS = List.of("sh", "bash", "dash", "ash");

  /** A port of an unknown program that stays silent so often is not asked again. */
  private static final int MOST_SILENCES = 3;

  private final ServerObserver server;
  private final PatroniObserver patroni = new PatroniObserver();
  private final ProxyObserver proxies = new ProxyObserver();
  private final ZooKeeperObserver zooKeeper = new ZooKeeperObserver();
  private final ConsulObserver consul = new ConsulObserver();
  private final Map<String, List<String>> hosts = new HashMap<>();
  private final Map<RunningProcess, SortedSet<String>> scripts = new HashMap<>();
  private final Map<Listener, Protocol> protocols = new ConcurrentHashMap<>();
  private final Map<Listener, Integer> silences = new ConcurrentHashMap<>();
  private Optional<SeenStore> store = Optional.empty();

  /**
   * What holds for all services in one look.
   *
   * @param cloning whether a service is copying a primary
   * @param healthy whether the previous look found the cluster healthy
   */
  record Look(AddressBook book, boolean cloning, boolean healthy) {}

  ServiceObserver(SurveyedServices copy, SurveyLogins logins) {
    server = new ServerObserver(copy, logins);
  }

  /** Where this machine reaches {@code listener}; empty if only the service itself can. */
  static Optional<Endpoint> endpoint(RunningService service, Listener listener) {
    return service.addresses().stream()
        .filter(address -> List.of(Listener.ANY, address).contains(listener.local().address()))
        .findFirst()
        .map(address -> new Endpoint(address, listener.port()));
  }

  /** Without the colon and the state that some programs add to their name. */
  static String program(RunningProcess process) {
    return process.command().words().stream()
        .findFirst()
        .filter(title -> title.matches("(?s)[\\w-]+: .*"))
        .map(title -> title.substring(0, title.indexOf(':')))
        .orElseGet(process::program);
  }

  /**
   * @param agent the one that it ran before
   */
  static SeenService notRunning(ServiceState state, Optional<String> agent) {
    return new SeenService(
        state,
        new TreeSet<>(),
        new TreeSet<>(agent.stream().toList()),
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        false);
  }

  SeenService look(ServiceState state, RunningService service, Look look) {
    var resolver = new Resolver(service, look.book(), hosts);
    Optional<SeenPatroni> agent = patroni.look(service, resolver);
    proxies.look(service, resolver, look.healthy());
    store = zooKeeper.look(service, resolver).or(() -> consul.look(service, resolver));
    return new SeenService(
        state,
        service.processes().stream()
            .map(ServiceObserver::program)
            .collect(Collectors.toCollection(TreeSet::new)),
        scripted(service),
        service.processes().stream()
            .filter(process -> process.command().isAgent())
            .map(RunningProcess::program)
            .findFirst(),
        ports(service),
        connections(service, look.book()),
        ServerObserver.in(service).map(found -> server.look(found, look.cloning())),
        agent,
        store,
        proxies.forwards(),
        service.addresses().stream().filter(look.book()::isVirtual).toList(),
        SetupScripts.mayInitialize(service));
  }

  /**
   * Only a service that does not listen yet, or has a server without an agent, is waited for.
   * Health checks are no part of it.
   */
  private SortedSet<String> scripted(RunningService service) {
    SortedSet<String> programs = new TreeSet<>();
    boolean lacksAgent =
        ServerObserver.in(service).isPresent()
            && service.processes().stream().noneMatch(each -> each.command().isAgent());
    if (service.listeners().isEmpty() || lacksAgent) {
      service.processes().stream()
          .filter(process -> SHELLS.contains(process.program()))
          .filter(process -> process.pid() == 1 || process.parent() != 0)
          .forEach(shell ->
              programs.addAll(scripts.computeIfAbsent(shell, _ -> script(service, shell))));
    }
    return programs;
  }

  private static SortedSet<String> script(RunningService service, RunningProcess shell) {
    List<String> arguments = shell.command().arguments();
    String first = arguments.stream().filter(each -> !each.startsWith("-")).findFirst().orElse("");
    boolean inline =
        arguments.stream()
            .takeWhile(each -> each.startsWith("-"))
            .anyMatch(each -> each.matches("-\\w*c\\w*"));
    return ClusterPrograms.in(inline ? first : service.file(shell, first).orElse(""));
  }

  private List<Port> ports(RunningService service) {
    SortedMap<Integer, Listener> listeners = new TreeMap<>();
    service.listeners().stream()
        .filter(listener -> endpoint(service, listener).isPresent())
        .forEach(listener -> listeners.putIfAbsent(listener.port(), listener));
    Map<Integer, Port> ports = new ConcurrentHashMap<>();
    Parallel.forEach(
        List.copyOf(listeners.values()),
        each ->
            ports.put(
                each.port(),
                new Port(each.port(), program(each.process()), protocol(service, each))));
    return List.copyOf(new TreeMap<>(ports).values());
  }

  private Protocol protocol(RunningService service, Listener listener) {
    if (listener.process().command().isServer()) {
      return Protocol.SERVER;
    }
    if (patroni.apiPort().equals(Optional.of(listener.port()))) {
      return Protocol.AGENT;
    }
    if (proxies.servesStatistics(listener.port())) {
      return Protocol.STATISTICS;
    }
    if (ConsulObserver.isAgent(listener.process())
        || listener.process().program().equals(StoreKind.ZOOKEEPER.product())) {
      return store.map(each -> each.protocol(listener.port())).orElse(Protocol.OTHER);
    }
    Protocol known = protocols.get(listener);
    if (known != null) {
      return known;
    }
    Optional<Protocol> answer =
        ask(listener, new PortProbe(endpoint(service, listener).orElseThrow()));
    // Once a proxy has answered on one port, its silence on another is not for lack of time.
    boolean isProxy =
        ClusterPrograms.anyOfProxy(List.of(program(listener.process())))
            && !protocols.containsValue(Protocol.PROXY);
    if (answer.isPresent()
        ? answer.get() != Protocol.CLOSED
        : !isProxy && silences.merge(listener, 1, Integer::sum) >= MOST_SILENCES) {
      protocols.put(listener, answer.orElse(Protocol.OTHER));
    }
    return answer.orElse(Protocol.OTHER);
  }

  /** HAProxy would pass the question on; where it leads is known without that. */
  private Optional<Protocol> ask(Listener listener, PortProbe probe) {
    String program = program(listener.process());
    if (listener.process().command().isAgent() || program.equals("sshd")) {
      return Optional.of(Protocol.OTHER);
    }
    if (program.equals(StoreKind.ETCD.product())) {
      return probe.ofStore();
    }
    boolean known =
        program.equals("haproxy")
            && proxies.forwards().stream()
                .anyMatch(each -> each.port() == listener.port() && !each.floating());
    return known ? Optional.empty() : probe.handshake();
  }

  /** The connections that {@code service} has opened to services of the copy. */
  static List<Connection> connections(RunningService service, AddressBook book) {
    return service.connections().stream()
        .filter(each ->
            service.listeners().stream().noneMatch(own -> own.port() == each.local().port()))
        .flatMap(each ->
            book.service(each.remote().address(), service.name()).stream()
                .map(name ->
                    new Connection(
                        program(each.process()), new TargetPort(name, each.remote().port()))))
        .distinct()
        .toList();
  }
}
