package dev.ordeal.live.discovery;

import dev.ordeal.environment.observed.ObservedProject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides after each snapshot of a starting Compose project whether the discovery of its cluster
 * goes on, fails, or has its result.
 */
final class StartProgress {
  private final ObstacleTimer startup = new ObstacleTimer();
  private final ObstacleTimer health = new ObstacleTimer();
  private final ObstacleTimer settling = new ObstacleTimer();
  private final ObstacleTimer routing = new ObstacleTimer();
  private Optional<Duration> healthySince = Optional.empty();

  /** What follows from a look. */
  sealed interface Outcome {}

  /** Look again. */
  record Pending(List<Obstacle> obstacles) implements Outcome {}

  /** The project cannot be judged. */
  record Refused(Obstacle obstacle) implements Outcome {}

  /**
   * @param healthySince the time of the first look that found the cluster as it is now
   */
  record Complete(ProjectDescription findings, List<String> notes, Duration healthySince)
      implements Outcome {
    /** The result, if the survey ends at {@code now}. */
    ObservedProject project(Duration now) {
      return findings.project(
          notes, new ObservedProject.Elapsed(healthySince, now.minus(healthySince)));
    }
  }

  /** Whether the last look found a healthy cluster. */
  boolean isHealthy() {
    return healthySince.isPresent();
  }

  /**
   * @param allStarted whether every service was started or given up before the look
   * @param now the time since the services began to start
   * @param sampler opens sessions at the candidates of a graph; called only for a healthy cluster
   */
  Outcome assess(
      List<SeenService> services,
      boolean allStarted,
      Duration now,
      Function<RouteGraph, Map<ProxyPort, Sample>> sampler) {
    ObstacleTimer.Outcome start =
        startup.judge(StartingServices.obstacles(services, allStarted), now);
    Optional<Cluster> cluster = Cluster.in(services);
    List<Obstacle> ofCluster =
        cluster
            .map(Cluster::obstacles)
            .orElseGet(() -> start.isClear() ? List.of(Cluster.absence(services)) : List.of());
    ObstacleTimer.Outcome ofNodes = health.judge(ofCluster, now);
    ObstacleTimer.Outcome all = start.and(ofNodes);
    boolean healthy =
        cluster.isPresent()
            && all.refusals().isEmpty()
            && all.open().stream().noneMatch(Obstacle::fatal);
    if (!healthy) {
      healthySince = Optional.empty();
      Stream.of(settling, routing).forEach(each -> each.judge(List.of(), now));
      return unfinished(all);
    }
    healthySince = healthySince.or(() -> Optional.of(now));
    if (now.minus(healthySince.orElseThrow()).compareTo(StartingServices.AFTER_HEALTHY) >= 0) {
      all = start.withoutDoubts().and(ofNodes);
    }
    var graph = new RouteGraph(services, cluster.get(), Map.of());
    var route = new RouteChoice(services, cluster.get(), sampler.apply(graph));
    List<Obstacle> doubts =
        Stream.concat(route.doubts().stream(), StartingServices.afterHealthy(services).stream())
            .toList();
    all = all.and(settling.judge(doubts, now));
    all =
        all.and(routing.judge(all.isClear() ? route.refusal().stream().toList() : List.of(), now));
    return all.isClear()
        ? new Complete(
            new ProjectDescription(services, cluster.get(), route),
            all.notes(),
            healthySince.orElseThrow())
        : unfinished(all);
  }

  private static Outcome unfinished(ObstacleTimer.Outcome outcome) {
    return outcome.refusals().isEmpty()
        ? new Pending(outcome.open())
        : new Refused(outcome.refusals().getFirst());
  }
}
