package dev.ordeal.containers.compose;

import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Decides which exited services prevent a copy from becoming steady. Services that are meant to
 * exit do not, nor do those that the engine restarts.
 */
final class EndedServices {
  /** The engine's pauses between restarts double from 0.1 s: this many take more than a minute. */
  private static final int MAX_RESTARTS = 10;

  /** Members may do without a service on which they depend, such as one that prepares something. */
  private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

  private final List<String> members;
  private final Set<String> needed;
  private final Map<String, Long> firstSeen = new TreeMap<>();

  /**
   * A container that does not run.
   *
   * @param service its name in the compose file
   * @param restarting whether the engine will start it again
   * @param restarts how often the engine did so
   */
  record Ended(String service, String container, boolean restarting, long exitCode, int restarts) {
    String description() {
      return "service `%s` %s with exit code %d"
          .formatted(
              service,
              restarting ? "was restarted " + restarts + " times and exited again" : "exited",
              exitCode);
    }
  }

  /**
   * @param model the project in Compose's normalized form
   */
  EndedServices(ComposePlan compose, JsonNode model) {
    members = CopyRequirements.memberServices(compose);
    needed = new Dependencies(model).neededBy(members);
  }

  /**
   * The service because of which the copy will not become steady, as far as that is clear.
   *
   * @param now the time of a monotonic clock
   */
  Optional<Ended> fatal(Collection<Ended> ended, Duration now) {
    return ended.stream().filter(each -> isFatal(each, now)).findFirst();
  }

  private boolean isFatal(Ended ended, Duration now) {
    if (ended.restarting()) {
      return members.contains(ended.service()) && ended.restarts() >= MAX_RESTARTS;
    }
    if (members.contains(ended.service())) {
      return true;
    }
    long since = firstSeen.computeIfAbsent(ended.container(), _ -> now.toNanos());
    return failed(ended) && now.minusNanos(since).compareTo(GRACE_PERIOD) >= 0;
  }

  /** Those that may be why a copy did not start. */
  List<Ended> suspects(Collection<Ended> ended) {
    return ended.stream().filter(each -> members.contains(each.service()) || failed(each)).toList();
  }

  private boolean failed(Ended ended) {
    return needed.contains(ended.service()) && ended.exitCode() != 0;
  }
}
