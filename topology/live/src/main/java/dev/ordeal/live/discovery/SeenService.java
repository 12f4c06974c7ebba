package dev.ordeal.live.discovery;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A snapshot of one Compose service during discovery: its programs, ports and connections.
 * Programs, ports and connections include those of services that share its network namespace.
 *
 * @param programs of its processes
 * @param scripted the {@link ClusterPrograms} that its running shell scripts contain as commands;
 *     after its exit, the agent that it ran
 * @param agent the program among its processes that decides about failovers
 * @param ports on which other services can reach it
 * @param connections that it has opened to services of the copy
 * @param forwards what its proxies and poolers are configured to do
 * @param virtualAddresses those that a program has added, as keepalived does
 * @param initializing whether it may be running a script that creates users or databases
 */
record SeenService(
    ServiceState state,
    SortedSet<String> programs,
    SortedSet<String> scripted,
    Optional<String> agent,
    List<Port> ports,
    List<Connection> connections,
    Optional<SeenServer> server,
    Optional<SeenPatroni> patroni,
    Optional<SeenStore> store,
    List<Forward> forwards,
    List<String> virtualAddresses,
    boolean initializing) {
  /** A TCP port, the program that listens on it, and what answered there. */
  record Port(int number, String program, Protocol protocol) {}

  /** An established TCP connection. */
  record Connection(String program, TargetPort target) {}

  String name() {
    return state.service();
  }

  /** The same with what the services do that share its network namespace; those keep no port. */
  SeenService withGuests(List<SeenService> all) {
    List<SeenService> group =
        all.stream()
            .filter(
                each -> each.state.definition().networkOwner().orElse(each.name()).equals(name()))
            .toList();
    SortedSet<String> everyProgram = new TreeSet<>(programs);
    group.forEach(each -> everyProgram.addAll(each.programs));
    return new SeenService(
        state,
        everyProgram,
        scripted,
        agent,
        group.stream().flatMap(each -> each.ports.stream()).toList(),
        group.stream().flatMap(each -> each.connections.stream()).toList(),
        server,
        patroni,
        group.stream().flatMap(each -> each.store.stream()).findFirst(),
        group.stream().flatMap(each -> each.forwards.stream()).toList(),
        virtualAddresses,
        initializing);
  }

  /** The {@link ClusterPrograms} in the command of its container. */
  SortedSet<String> commanded() {
    return ClusterPrograms.in(state.definition().command());
  }

  /** Those that it may be about to run, as long as it runs and does not listen. */
  List<String> upcoming() {
    return state.runs() && ports.isEmpty()
        ? Stream.concat(scripted.stream(), commanded().stream()).toList()
        : List.of();
  }

  boolean listensOn(int port) {
    return ports.stream().anyMatch(each -> each.number() == port);
  }

  /** The lowest port with {@code protocol}. */
  Optional<Integer> port(Protocol protocol) {
    return ports.stream()
        .filter(each -> each.protocol() == protocol)
        .map(Port::number)
        .min(Integer::compare);
  }

  /** Where the processes of {@code program} have connected to. */
  Stream<TargetPort> targetsOf(String program) {
    return connections.stream()
        .filter(each -> each.program().equals(program))
        .map(Connection::target);
  }

  /** What its server has answered. */
  Optional<SeenServer.Facts> facts() {
    return server.flatMap(SeenServer::facts);
  }

  boolean isPrimary() {
    return facts().filter(facts -> !facts.inRecovery()).isPresent();
  }

  /** Whether a high-availability agent runs in it. */
  boolean isManaged() {
    return agent.isPresent() || patroni.isPresent();
  }
}
