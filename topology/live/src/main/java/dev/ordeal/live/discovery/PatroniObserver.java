package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.inspection.RunningPostgres;
import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.RunningService.Listener;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.probes.ReferenceAgent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Observes the Patroni of one service, or another agent with its REST API. */
final class PatroniObserver {
  /** Programs beside a server that are known to be no agent. */
  private static final List<String> NO_AGENT =
      Stream.concat(
              Stream.of("sshd", "haproxy", "pgbouncer", "pgpool"),
              Stream.of(StoreKind.values()).map(StoreKind::product))
          .toList();

  private final Set<Integer> otherPorts = new HashSet<>();
  private Optional<RunningPatroni> patroni = Optional.empty();
  private Optional<ClientTls> tls = Optional.empty();
  private Optional<Integer> apiPort = Optional.empty();

  /** The port on which the REST API has answered in the last look. */
  Optional<Integer> apiPort() {
    return apiPort;
  }

  Optional<SeenPatroni> look(RunningService service, Resolver resolver) {
    Optional<RunningProcess> process = service.process("patroni");
    if (!process.equals(patroni.map(RunningPatroni::process))) {
      patroni = RunningPatroni.in(service);
      tls = patroni.flatMap(RunningPatroni::restTls);
    }
    apiPort = Optional.empty();
    for (Endpoint endpoint : candidates(service)) {
      var probe = new PortProbe(endpoint);
      Optional<JsonNode> status = probe.json("/patroni", tls).filter(body -> body.has("patroni"));
      if (status.isPresent()) {
        apiPort = Optional.of(endpoint.port());
        return Optional.of(seen(probe, status.get(), resolver));
      }
      if (patroni.isEmpty() && !hasChildServer(service, endpoint)) {
        otherPorts.add(endpoint.port());
      }
    }
    return patroni.map(running ->
        new SeenPatroni(
            running.name().orElse(""),
            running.keyPrefix(),
            running.tags(),
            store(resolver),
            Optional.empty(),
            ServerObserver.in(service).flatMap(PatroniObserver::savedConfiguration)));
  }

  /** Patroni has a second port if it is its own store, which must not get a request of HTTP. */
  private List<Endpoint> candidates(RunningService service) {
    return service.listeners().stream()
        .filter(listener ->
            patroni
                .map(running -> isApi(running, listener))
                .orElseGet(() -> mayBeApi(service, listener)))
        .flatMap(listener -> ServiceObserver.endpoint(service, listener).stream())
        .toList();
  }

  private static boolean isApi(RunningPatroni running, Listener listener) {
    return listener.process().program().equals("patroni")
        && running
            .text("restapi.listen")
            .filter(at -> !at.endsWith(":" + listener.port()))
            .isEmpty();
  }

  private boolean mayBeApi(RunningService service, Listener listener) {
    return ServerObserver.in(service).isPresent()
        && !listener.process().command().isServer()
        && !NO_AGENT.contains(ServiceObserver.program(listener.process()))
        && !otherPorts.contains(listener.port());
  }

  /** The program that has started the server is asked again, since it may just have been slow. */
  private static boolean hasChildServer(RunningService service, Endpoint endpoint) {
    return service.listeners().stream()
        .filter(listener -> listener.port() == endpoint.port())
        .anyMatch(listener ->
            RunningPostgres.in(service).stream()
                .anyMatch(server -> server.postmaster().parent() == listener.process().pid()));
  }

  private SeenPatroni seen(PortProbe probe, JsonNode status, Resolver resolver) {
    SortedMap<String, String> tags = new TreeMap<>();
    status.path("tags").forEachEntry((tag, value) -> tags.put(tag, value.asString("")));
    List<String> members =
        probe.json("/cluster", tls).stream()
            .flatMap(cluster -> cluster.path("members").valueStream())
            .map(member -> member.path("name").asString(""))
            .toList();
    return new SeenPatroni(
        status.at("/patroni/name").asString(patroni.flatMap(RunningPatroni::name).orElse("")),
        patroni.flatMap(RunningPatroni::keyPrefix),
        tags,
        store(resolver),
        Optional.of(
            new SeenPatroni.Api(
                status.at("/patroni/version").asString(""),
                status.path("state").asString("unknown"),
                members,
                ReferenceAgent.gave(status))),
        probe.json("/config", tls).filter(JsonNode::isObject));
  }

  /** Patroni keeps a copy of the dynamic configuration in the data directory. */
  private static Optional<JsonNode> savedConfiguration(RunningPostgres server) {
    try {
      return server
          .service()
          .file(server.postmaster(), "patroni.dynamic.json")
          .map(JsonMapper.shared()::readTree)
          .filter(JsonNode::isObject);
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private Optional<SeenPatroni.Store> store(Resolver resolver) {
    return patroni
        .flatMap(RunningPatroni::store)
        .map(store ->
            new SeenPatroni.Store(
                store.section(),
                store.hosts().stream().map(host -> host.replaceFirst("[^/]*@", "")).toList(),
                store.hosts().stream().flatMap(host -> resolver.targets(host).stream()).toList()));
  }
}
