package dev.ordeal.live.discovery;

import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Opens sessions through the proxies of a Compose copy to see where they land. The sessions of a
 * port stay open until the last has landed, since a balancer may count connections.
 */
final class RouteSampler {

  private final CopyObserver observer;
  private final SurveyLogins logins;
  private final Map<ProxyPort, Login> accepted = new ConcurrentHashMap<>();

  RouteSampler(CopyObserver observer, SurveyLogins logins) {
    this.observer = observer;
    this.logins = logins;
  }

  /** Samples the candidates of {@code graph}, those next to the nodes first. */
  Map<ProxyPort, Sample> sample(RouteGraph graph) {
    Map<ProxyPort, Sample> samples = new ConcurrentHashMap<>();
    graph.candidates().stream()
        .collect(Collectors.groupingBy(graph::depth, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(layer ->
            Parallel.forEach(
                layer,
                port ->
                    samples.put(
                        port, blocked(graph, port, samples).orElseGet(() -> sample(graph, port)))));
    return samples;
  }

  /** A session through a pooler whose proxy has no server would make it pause for many seconds. */
  private static Optional<Sample> blocked(
      RouteGraph graph, ProxyPort port, Map<ProxyPort, Sample> samples) {
    List<ProxyPort> next = graph.next(port);
    return Optional.ofNullable(next.size() == 1 ? samples.get(next.getFirst()) : null)
        .filter(sample -> sample.sessions().isEmpty())
        .flatMap(Sample::failure)
        .filter(failure -> !failure.refused())
        .map(Sample::failed);
  }

  private Sample sample(RouteGraph graph, ProxyPort port) {
    Endpoint endpoint = observer.endpoint(port).orElseThrow();
    Login login = accepted.get(port);
    if (login == null) {
      Outcome outcome = logins.at(endpoint, port.database());
      if (!(outcome instanceof Accepted found)) {
        return Sample.failed(SurveyLogins.failure(outcome).orElseThrow());
      }
      login = found.login();
      accepted.put(port, login);
    }
    List<ProbeSession> open = new ArrayList<>();
    List<Sample.Session> sessions = new ArrayList<>();
    Optional<Failure> failure = Optional.empty();
    try {
      try {
        while (sessions.size() < graph.sessionsNeeded(port)) {
          open.add(new ProbeSession(endpoint, login));
          sessions.add(open.getLast().landing());
        }
      } catch (SQLException e) {
        failure = Optional.of(ProbeSession.failure(e));
      }
      return new Sample(
          sessions,
          failure,
          graph.forward(port).isEmpty() ? observer.connections(port) : List.of());
    } finally {
      open.forEach(ProbeSession::close);
    }
  }
}
