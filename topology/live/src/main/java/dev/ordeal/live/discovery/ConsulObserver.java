package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.live.inspection.RunningProcess;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.live.inspection.RunningService.Listener;
import dev.ordeal.live.network.ClientTls;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Asks the Consul agent of one service for the servers of its cluster, which needs no token. Where
 * its HTTP API cannot be reached, the usual ports show what it is.
 */
final class ConsulObserver {
  private static final StoreKind KIND = StoreKind.CONSUL;
  private static final int RPC = KIND.peerPorts().getFirst();
  private static final int GOSSIP = KIND.peerPorts().getLast();
  private static final List<Integer> USUAL_HTTP = List.of(KIND.clientPort(), 8501);

  /** With those for gossip between datacenters, gRPC and DNS. */
  private static final List<Integer> USUAL_OTHERS = List.of(RPC, GOSSIP, 8302, 8502, 8503, 8600);

  private final BiFunction<RunningService, Listener, Optional<JsonNode>> peers;
  private Optional<Listener> api = Optional.empty();
  private List<TargetPort> servers = List.of();

  ConsulObserver() {
    this(ConsulObserver::peers);
  }

  /**
   * @param peers the answer of a port to the request for the Raft peers
   */
  ConsulObserver(BiFunction<RunningService, Listener, Optional<JsonNode>> peers) {
    this.peers = peers;
  }

  private static Optional<JsonNode> peers(RunningService service, Listener listener) {
    String path = "/v1/status/peers";
    return ServiceObserver.endpoint(service, listener)
        .map(PortProbe::new)
        .flatMap(probe ->
            probe
                .json(path, Optional.empty())
                .or(() -> probe.json(path, Optional.of(ClientTls.ANONYMOUS))));
  }

  /** The same program is also a client, and a proxy. */
  static boolean isAgent(RunningProcess process) {
    return process.program().equals(KIND.product())
        && process.command().arguments().stream().limit(1).anyMatch("agent"::equals);
  }

  Optional<SeenStore> look(RunningService service, Resolver resolver) {
    if (service.processes().stream().noneMatch(ConsulObserver::isAgent)) {
      return Optional.empty();
    }
    List<Listener> listeners =
        service.listeners().stream().filter(each -> isAgent(each.process())).toList();
    ask(service, listeners, resolver);
    List<Integer> open = listeners.stream().map(Listener::port).toList();
    String own = resolver.book().owner(service.name());
    Stream<Integer> asPeer =
        servers.stream().filter(server -> server.service().equals(own)).map(TargetPort::port);
    SortedMap<Integer, Integer> ports = new TreeMap<>();
    put(ports, KIND.clientPort(), api.map(Listener::port).stream(), USUAL_HTTP, open);
    put(ports, RPC, asPeer, List.of(RPC), open);
    put(ports, GOSSIP, Stream.empty(), List.of(GOSSIP), open);
    return Optional.of(new SeenStore(KIND, ports.containsKey(RPC), ports, servers));
  }

  private static void put(
      SortedMap<Integer, Integer> ports,
      int purpose,
      Stream<Integer> answered,
      List<Integer> usual,
      List<Integer> open) {
    Stream.concat(answered, usual.stream())
        .filter(open::contains)
        .findFirst()
        .ifPresent(port -> ports.put(purpose, port));
  }

  private void ask(RunningService service, List<Listener> listeners, Resolver resolver) {
    api = api.filter(listeners::contains);
    List<Listener> candidates =
        api.map(List::of)
            .orElseGet(() ->
                listeners.stream()
                    .filter(each -> !USUAL_OTHERS.contains(each.port()))
                    .sorted(Comparator.comparing(each -> !USUAL_HTTP.contains(each.port())))
                    .toList());
    for (Listener listener : candidates) {
      Optional<JsonNode> answer = peers.apply(service, listener).filter(JsonNode::isArray);
      if (answer.isPresent()) {
        api = Optional.of(listener);
        servers =
            answer
                .get()
                .valueStream()
                .flatMap(peer -> resolver.targets(peer.asString("")).stream())
                .toList();
        return;
      }
    }
  }
}
