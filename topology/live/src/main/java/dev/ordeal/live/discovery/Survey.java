package dev.ordeal.live.discovery;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.live.discovery.Assessment.Complete;
import dev.ordeal.live.discovery.Assessment.Pending;
import dev.ordeal.live.discovery.Assessment.Refused;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Starts an isolated copy of a Compose project, waits until its cluster is healthy, and observes
 * it. Closing removes the copy; a signal handler may do that while {@link #observe} runs.
 */
public final class Survey implements AutoCloseable {
  /** As for the start of a copy in a run. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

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
  private final Assessment assessment = new Assessment();
  private int failedLooks;

  /**
   * Starts nothing yet.
   *
   * @param given the user's logins; they are tried before any that are found
   */
  public Survey(SurveyedServices copy, ComposePlan.Logins given, World world) {
    this.world = world;
    this.copy = copy;
    logins = new SurveyLogins(given, copy::hide);
    observer = new CopyObserver(copy, logins);
    sampler = new RouteSampler(observer, logins);
  }

  /**
   * @throws UnsupportedProject when the project cannot be judged
   * @throws EnvironmentFailed when Ordeal itself could not run
   */
  public ObservedProject observe() {
    copy.start(LIMIT);
    Moment start = world.monotonic();
    try (var waiting = Waiting.begin("the cluster of the copy")) {
      while (true) {
        switch (assess(start)) {
          case Complete complete -> {
            return complete.project(world.monotonic().since(start));
          }
          case Refused(Obstacle obstacle) ->
              throw refusal(obstacle.reason(), obstacle.service(), obstacle.advice());
          case Pending(List<Obstacle> obstacles) -> {
            String missing =
                obstacles.stream()
                    .map(Obstacle::reason)
                    .distinct()
                    .collect(Collectors.joining("; "));
            waiting.detail(copy.masked(missing));
            if (!obstacles.isEmpty() && world.monotonic().isAfter(start.plus(LIMIT))) {
              throw refusal(
                  "the cluster is not healthy after %s: %s"
                      .formatted(DurationText.of(LIMIT), missing),
                  obstacles.stream().flatMap(each -> each.service().stream()).findFirst(),
                  Startup.CHECK_PROJECT);
            }
          }
        }
        world.sleep(assessment.isHealthy() ? PAUSE_WHEN_HEALTHY : PAUSE);
      }
    }
  }

  private Assessment.Outcome assess(Moment start) {
    boolean allStarted = copy.hasStarted();
    Duration now = world.monotonic().since(start);
    try {
      List<SeenService> services = observer.look(assessment.isHealthy());
      Assessment.Outcome outcome = assessment.assess(services, allStarted, now, sampler::sample);
      failedLooks = 0;
      return outcome;
    } catch (EnvironmentFailed e) {
      if (++failedLooks > MOST_FAILED_LOOKS || world.monotonic().isAfter(start.plus(LIMIT))) {
        throw e;
      }
      return new Pending(List.of(Obstacle.step("a container could not be inspected")));
    }
  }

  private UnsupportedProject refusal(String reason, Optional<String> service, String hint) {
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

  @Override
  public void close() {
    copy.close();
  }
}
