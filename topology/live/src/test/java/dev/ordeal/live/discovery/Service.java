package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.ProxyPlan.Balance;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.discovery.Forward.Selection;
import dev.ordeal.live.discovery.SeenService.Connection;
import dev.ordeal.live.discovery.SeenService.Port;
import dev.ordeal.live.discovery.ServiceState.Definition;
import dev.ordeal.live.discovery.ServiceState.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Builds an invented observation of a service. Targets are written {@code service:port}. */
final class Service {
  final String name;
  Status status = Status.RUNNING;
  OptionalLong exitCode = OptionalLong.empty();
  int restarts;
  Optional<String> omission = Optional.empty();
  String command;
  final SortedSet<String> variables = new TreeSet<>();
  final List<Integer> published = new ArrayList<>();
  Optional<String> networkOwner = Optional.empty();
  final SortedSet<String> programs = new TreeSet<>();
  final SortedSet<String> scripted = new TreeSet<>();
  Optional<String> agent = Optional.empty();
  final List<Port> ports = new ArrayList<>();
  final List<Connection> connections = new ArrayList<>();
  final List<Forward> forwards = new ArrayList<>();
  boolean initializing;
  private Optional<SeenStore> storeProcess = Optional.empty();

  Optional<Integer> serverPort = Optional.empty();
  String systemIdentifier = "7001";
  boolean replica;
  boolean streaming = true;
  String standbyNames = "";
  String synchronousCommit = "on";
  Optional<Failure> failure = Optional.empty();

  boolean isPatroni;
  boolean apiAnswers;
  boolean isReferenceAgent;
  String version = "4.1.0";
  String dynamic = "{\"ttl\": 20, \"loop_wait\": 2, \"retry_timeout\": 4}";
  Optional<String> keyPrefix = Optional.of("/service/shop/");
  final SortedMap<String, String> tags = new TreeMap<>();
  List<String> members = List.of();
  SeenPatroni.Store store =
      new SeenPatroni.Store("etcd3", List.of("store:2379"), targets("store:2379"));

  Service(String name) {
    this.name = name;
    command = "run-" + name;
  }

  static List<TargetPort> targets(String... texts) {
    return Stream.of(texts)
        .map(text -> text.split(":", -1))
        .map(parts -> new TargetPort(parts[0], Integer.parseInt(parts[1])))
        .toList();
  }

  static Service primary(String name) {
    return new Service(name).server(5432);
  }

  static Service replica(String name) {
    Service service = primary(name);
    service.replica = true;
    return service;
  }

  static Service store(String name, String... peers) {
    return new Service(name)
        .listens(2379, "etcd", Protocol.STORE_CLIENTS)
        .listens(2380, "etcd", Protocol.STORE_PEERS)
        .connects("etcd", peers);
  }

  Service server(int port) {
    serverPort = Optional.of(port);
    ports.removeIf(each -> each.protocol() == Protocol.SERVER);
    return listens(port, "postgres", Protocol.SERVER);
  }

  Service ofCluster(String identifier) {
    systemIdentifier = identifier;
    return this;
  }

  /** A Patroni that has not reached its store. */
  Service waitingPatroni() {
    isPatroni = true;
    command = "tini -- patroni /conf/patroni.yml";
    variables.add("PATRONI_NAME");
    return runs("patroni");
  }

  Service patroni() {
    return patroni(8008);
  }

  Service patroni(int port) {
    apiAnswers = true;
    return waitingPatroni().listens(port, "patroni", Protocol.AGENT);
  }

  Service runs(String agentProgram) {
    agent = Optional.of(agentProgram);
    programs.add(agentProgram);
    return this;
  }

  /** A process of ZooKeeper or Consul that listens on all of its {@code ports}. */
  Service runs(StoreKind kind, boolean isServer, Map<Integer, Integer> ports, String... servers) {
    var seen = new SeenStore(kind, isServer, new TreeMap<>(ports), targets(servers));
    storeProcess = Optional.of(seen);
    seen.ports().values().forEach(port -> listens(port, kind.product(), seen.protocol(port)));
    return this;
  }

  Service listens(int port, String program, Protocol protocol) {
    programs.add(program);
    ports.add(new Port(port, program, protocol));
    return this;
  }

  Service connects(String program, String... targets) {
    targets(targets).forEach(target -> connections.add(new Connection(program, target)));
    return this;
  }

  /** A port of HAProxy whose checks notice a change within 6 s. */
  Service haproxy(int port, Selection selection, String... targets) {
    forwards.add(
        new Forward(
            port,
            Optional.empty(),
            targets(targets),
            false,
            selection,
            Duration.ofSeconds(6),
            Optional.of(Balance.LEAST_CONNECTIONS)));
    return listens(port, "haproxy", Protocol.OTHER);
  }

  /** An entry of PgBouncer on port 6432. */
  Service pgbouncer(String database, String target) {
    forwards.add(
        Forward.ofPooler(
            6432, Optional.of(database).filter(each -> !each.equals("*")), targets(target), false));
    return programs.contains("pgbouncer") ? this : listens(6432, "pgbouncer", Protocol.PROXY);
  }

  Service exited(long code, String withCommand) {
    status = Status.EXITED;
    exitCode = OptionalLong.of(code);
    command = withCommand;
    return this;
  }

  SeenService seen() {
    var definition = new Definition(command, variables, 1, List.of(), published, networkOwner);
    var facts =
        new SeenServer.Facts(
            "postgres",
            "postgres",
            "17.6",
            "start of " + name,
            replica,
            replica && streaming,
            standbyNames,
            synchronousCommit);
    var patroni =
        new SeenPatroni(
            name,
            keyPrefix,
            tags,
            Optional.of(store),
            Optional.of(new SeenPatroni.Api(version, "running", members, isReferenceAgent))
                .filter(_ -> apiAnswers),
            Optional.of(JsonMapper.shared().readTree(dynamic)).filter(_ -> serverPort.isPresent()));
    return new SeenService(
        new ServiceState(name, status, exitCode, restarts, omission, definition),
        programs,
        scripted,
        agent,
        List.copyOf(ports),
        List.copyOf(connections),
        serverPort.map(_ ->
            new SeenServer(
                serverPort,
                Optional.of(systemIdentifier),
                Optional.of(facts).filter(_ -> failure.isEmpty()),
                failure)),
        Optional.of(patroni).filter(_ -> isPatroni),
        storeProcess,
        List.copyOf(forwards),
        List.of(),
        initializing);
  }
}
