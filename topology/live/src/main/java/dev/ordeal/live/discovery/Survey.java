package dev.ordeal.live.discovery;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.live.Logins;
import dev.ordeal.live.discovery.StartProgress.Complete;
import dev.ordeal.live.discovery.StartProgress.Pending;
import dev.ordeal.live.discovery.StartProgress.Refused;
import dev.ordeal.live.inspection.LoginSearch;
import dev.ordeal.live.inspection.RunningService;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Discovers a cluster in running services. It looks at them until no {@link Obstacle} is left: to
 * describe an unknown cluster, or to prepare a run on one that an environment file declares.
 */
public final class Survey {
  /** As for the start of a copy in a run. */
  public static final Duration LIMIT = Duration.ofMinutes(5);

  /** A look takes CPU time from the starting services. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Duration PAUSE_WHEN_HEALTHY = Duration.ofMillis(300);

  /** A look fails if a container ends meanwhile; the next one shows that it has. */
  private static final int MOST_FAILED_LOOKS = 5;

  private final World world;
  private final SurveyedServices copy;
  private final SurveyLogins logins;
  private final CopyObserver observer;
  private final RouteSampler sampler;
  private final StartProgress assessment = new StartProgress();
  private final ObstacleTimer patience = new ObstacleTimer();
  private List<String> notes = List.of();
  private List<String> untested = List.of();
  private int failedLooks;

  /**
   * @param given the user's logins; they are tried before any that are found
   */
  public Survey(SurveyedServices copy, ComposePlan.Logins given, World world) {
    this.world = world;
    this.copy = copy;
    logins =
        new SurveyLogins(
            given, copy::hide, (at, users, databases) -> LoginSearch.at(at).find(users, databases));
    observer = new CopyObserver(copy, logins);
    sampler = new RouteSampler(observer, logins);
  }

  /**
   * Waits until the cluster is healthy, and describes it.
   *
   * @throws UnsupportedProject when the project cannot be judged
   * @throws EnvironmentFailed when Ordeal itself could not run
   */
  public ObservedProject observe() {
    Moment start = world.monotonic();
    List<ObservedProject> result = new ArrayList<>();
    // The refusal below comes first, with a line of a log.
    await(
        new Wait(world, start.plus(LIMIT.multipliedBy(2))),
        (services, allStarted) -> {
          Duration now = world.monotonic().since(start);
          return switch (assessment.assess(services, allStarted, now, sampler::sample)) {
            case Complete complete -> {
              result.add(complete.project(world.monotonic().since(start)));
              yield List.of();
            }
            case Refused(Obstacle obstacle) ->
                throw refusal(obstacle.reason(), obstacle.service(), obstacle.advice());
            case Pending(List<Obstacle> open) when open.isEmpty() ->
                List.of(Obstacle.step("the services are starting"));
            case Pending(List<Obstacle> open) when now.compareTo(LIMIT) < 0 -> open;
            case Pending(List<Obstacle> open) ->
                throw refusal(
                    "the cluster is not healthy after %s: %s"
                        .formatted(DurationText.of(LIMIT), String.join("; ", reasons(open))),
                    open.stream().flatMap(each -> each.service().stream()).findFirst(),
                    StartingServices.CHECK_PROJECT);
          };
        });
    return result.getFirst();
  }

  /** As {@link #confirm}, and reads what the environment file leaves open. */
  public DiscoveredCopy discover(DeclaredCluster cluster, Wait wait) {
    List<DiscoveredCopy> result = new ArrayList<>();
    Function<NodeName, Optional<RunningService>> services =
        member -> observer.running(cluster.member(member).service());
    confirm(
        cluster,
        wait,
        found -> result.add(DiscoveredCopy.of(world, cluster, copy, services, found)));
    return result.getFirst();
  }

  /**
   * Waits until the servers, agents and proxies of {@code cluster} run and accept logins.
   *
   * @return the notes for the run
   * @throws UnsupportedProject when the environment file does not fit, or a login is refused
   */
  public List<String> confirm(DeclaredCluster cluster, Wait wait) {
    confirm(cluster, wait, _ -> {});
    return notes;
  }

  /** What a run cannot test on the copy that was confirmed last. */
  public List<String> untested() {
    return untested;
  }

  private void confirm(DeclaredCluster cluster, Wait wait, Consumer<Logins> whenReady) {
    var found = new RunLogins(cluster, copy, logins);
    await(
        wait,
        (services, _) -> {
          // Logs are masked with these, even if the file gives every login.
          logins.found();
          var fit = new DeclaredClusterCheck(cluster, services);
          List<Obstacle> obstacles = new ArrayList<>(fit.obstacles());
          obstacles.addAll(found.trySuperuser());
          // Pgpool may detach a node for good if a client arrives while the node is starting.
          if (obstacles.stream().noneMatch(Obstacle::fatal)) {
            obstacles.addAll(found.tryClients(fit.mayPool()));
          }
          var outcome = patience.judge(obstacles, Duration.ofNanos(world.monotonic().nanos()));
          notes = outcome.notes();
          untested = fit.untested();
          if (outcome.isClear()) {
            whenReady.accept(found.logins());
          } else if (!outcome.refusals().isEmpty()) {
            Obstacle first = outcome.refusals().getFirst();
            throw new UnsupportedProject(first.reason() + "; " + first.advice());
          }
          return outcome.open();
        });
  }

  private interface Goal {
    List<Obstacle> obstacles(List<SeenService> services, boolean allStarted);
  }

  private void await(Wait wait, Goal goal) {
    wait.until(
        "the cluster of the copy",
        () -> {
          List<Obstacle> open = look(goal);
          if (!open.isEmpty()) {
            world.sleep(assessment.isHealthy() ? PAUSE_WHEN_HEALTHY : PAUSE);
          }
          return reasons(open);
        });
  }

  private List<Obstacle> look(Goal goal) {
    boolean allStarted = copy.hasStarted();
    try {
      List<Obstacle> open = goal.obstacles(observer.look(assessment.isHealthy()), allStarted);
      failedLooks = 0;
      return open;
    } catch (EnvironmentFailed e) {
      if (e instanceof UnsupportedProject || ++failedLooks > MOST_FAILED_LOOKS) {
        throw e;
      }
      return List.of(Obstacle.step("a service could not be inspected"));
    }
  }

  private List<String> reasons(List<Obstacle> obstacles) {
    return obstacles.stream().map(Obstacle::reason).distinct().map(copy::masked).toList();
  }

  private EnvironmentFailed refusal(String reason, Optional<String> service, String hint) {
    Optional<String> line = service.filter(_ -> knowsPasswords()).flatMap(copy::lastError);
    return copy.refusal(
        service,
        reason + line.map(text -> "; its log says: " + text).orElse(""),
        line.filter(text -> text.contains("No private IPv4 address")).isPresent()
            ? "start Consul with -bind='{{ GetInterfaceIP \"eth0\" }}', since it does not count the"
                + " addresses of a copy as private"
            : hint);
  }

  /** Reads the passwords of the running services, so that a line of a log can be masked. */
  private boolean knowsPasswords() {
    for (int failed = 0; failed < MOST_FAILED_LOOKS; failed++) {
      try {
        logins.lookAt(copy.inspect(_ -> true).values());
        logins.found();
        return true;
      } catch (EnvironmentFailed e) {
        // Another container has ended during this look.
      }
    }
    return false;
  }
}
