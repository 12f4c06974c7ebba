package dev.ordeal.environment.steady;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.environment.running.Probes.ProxyView;
import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An environment whose state a test sets. The first node is the primary. */
final class ScriptedCluster implements ObservedStart.Servers {
  private static final Lsn POSITION = new Lsn(1);

  final EnvironmentPlan plan;
  final NodeName primary;
  List<NodeName> writes;
  List<NodeName> reads;
  List<NodeName> streaming;
  List<NodeName> synchronous = List.of();
  List<NodeName> archiveFed = List.of();
  List<NodeName> down = List.of();
  boolean hasStatistics = true;
  boolean routeListens = true;
  Optional<SessionFailure> loginFailure = Optional.empty();
  Optional<SessionFailure> tablesFailure = Optional.empty();
  Optional<SessionFailure> routeFailure = Optional.empty();
  private int sessions;

  ScriptedCluster(EnvironmentPlan plan) {
    this.plan = plan;
    primary = plan.nodes().getFirst();
    writes = List.of(primary);
    reads = plan.nodes().subList(1, plan.nodes().size());
    streaming = reads;
  }

  static Optional<SessionFailure> failure(String state, String message) {
    return Optional.of(new SessionFailure(ClientOutcome.DEFINITE, state, message, null));
  }

  private interface Answers {
    Object of(String method, Object[] arguments) throws SessionFailure;
  }

  private static <T> T answering(Class<T> port, Answers answers) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, arguments) -> answers.of(method.getName(), arguments)));
  }

  Environment environment() {
    Probes probes =
        answering(
            Probes.class,
            (method, arguments) ->
                switch (method) {
                  case "cluster" ->
                      new ClusterView(Optional.of(primary), synchronous, true, streaming);
                  case "server" -> server((NodeName) arguments[0]);
                  case "proxy" -> proxy();
                  case "leaderSource" -> LeaderSource.STORE;
                  default -> throw new AssertionError(method);
                });
    Sessions route = (entry, _) -> open(entry instanceof Sessions.Entry.Primary ? writes : reads);
    return answering(
        Environment.class,
        (method, _) ->
            switch (method) {
              case "plan" -> plan;
              case "probes" -> probes;
              case "sessions" -> route;
              default -> throw new AssertionError(method);
            });
  }

  private ServerView server(NodeName node) {
    if (down.contains(node) || loginFailure.isPresent()) {
      Reach reach = down.contains(node) ? Reach.REFUSED : Reach.FAILED;
      return new ServerView(reach, Optional.empty(), Optional.empty(), Optional.empty(), false);
    }
    return new ServerView(
        Reach.ANSWERED,
        Optional.of(node.equals(primary) ? Role.PRIMARY : Role.REPLICA),
        Optional.of(1),
        Optional.of(POSITION),
        streaming.contains(node));
  }

  private ProxyView proxy() {
    List<ProxyLine> lines = new ArrayList<>();
    for (NodeName node : plan.nodes()) {
      lines.add(new ProxyLine(Event.PRIMARY, node, writes.contains(node), 0, 0));
      lines.add(new ProxyLine(Event.REPLICAS, node, reads.contains(node), 0, 0));
    }
    return hasStatistics
        ? new ProxyView(Reach.ANSWERED, lines)
        : new ProxyView(Reach.FAILED, List.of());
  }

  private Session open(List<NodeName> servers) throws SessionFailure {
    if (routeFailure.isPresent() || servers.isEmpty()) {
      throw routeFailure.or(() -> failure("08001", "The connection attempt failed.")).orElseThrow();
    }
    NodeName node = servers.get(sessions++ % servers.size());
    return answering(
        Session.class,
        (method, _) -> {
          if (method.equals("append") && !node.equals(primary)) {
            throw failure("25006", "read-only transaction").orElseThrow();
          }
          return switch (method) {
            case "append" -> new Session.Served(node.value(), 1);
            case "readLatest" -> new Session.Read(node.value(), 1, 0);
            default -> Optional.of(node.value());
          };
        });
  }

  @Override
  public Optional<SessionFailure> loginFailure(NodeName node) {
    return loginFailure;
  }

  @Override
  public boolean isArchiveFed(NodeName node) {
    return archiveFed.contains(node);
  }

  @Override
  public Lsn createTables(NodeName node, boolean switchWal) throws SessionFailure {
    if (tablesFailure.isPresent()) {
      throw tablesFailure.get();
    }
    return POSITION;
  }

  @Override
  public boolean routeListens() {
    return routeListens;
  }

  @Override
  public void chooseSensors() {}
}
