package dev.ordeal.containers.compose;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.compose.Dependencies.Dependency;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Decides when each service of a Compose copy starts, by the rules of {@code depends_on}. Unlike
 * Compose it goes on without a service that cannot start, unless a member needs it.
 */
final class StartOrder {
  private final Dependencies dependencies;
  private final Set<String> needed;
  private final Duration patience;
  private final Set<String> pending;
  private final Map<String, Duration> startedAt = new HashMap<>();
  private final SortedMap<String, String> givenUp = new TreeMap<>();
  private final SortedMap<String, String> awaited = new TreeMap<>();

  /**
   * The state of a container that was started.
   *
   * @param health {@code starting}, {@code healthy} or {@code unhealthy}; empty without a health
   *     check
   */
  record State(String status, long exitCode, String health) {}

  private sealed interface Outcome {}

  private record Met() implements Outcome {}

  private record Awaited(String what) implements Outcome {}

  private record Failed(String reason) implements Outcome {}

  /**
   * @param services those to start
   * @param needed the members with all that they require
   * @param patience how long a service that is not needed may take to become healthy or to exit
   */
  StartOrder(
      Dependencies dependencies,
      Collection<String> services,
      Set<String> needed,
      Duration patience) {
    this.dependencies = dependencies;
    this.pending = new TreeSet<>(services);
    this.needed = needed;
    this.patience = patience;
  }

  boolean isDone() {
    return pending.isEmpty();
  }

  /**
   * The services to start now.
   *
   * @param now the time of a monotonic clock
   * @throws EnvironmentFailed when a needed service can never start
   */
  List<String> next(Function<String, State> states, Duration now) {
    Map<String, State> known = new HashMap<>();
    List<String> ready = new ArrayList<>();
    awaited.clear();
    for (String service : List.copyOf(pending)) {
      boolean waits = false;
      for (Dependency each : dependencies.of(service)) {
        switch (outcome(each, name -> known.computeIfAbsent(name, states), now)) {
          case Awaited(String what) -> {
            waits = true;
            if (!pending.contains(each.service())) {
              awaited.put(each.service(), what);
            }
          }
          case Failed(String reason) when each.required() && pending.contains(service) ->
              giveUp(service, "it depends on `%s`, which %s".formatted(each.service(), reason));
          case Failed _, Met _ -> {}
        }
      }
      if (!waits && pending.contains(service)) {
        ready.add(service);
      }
    }
    return ready;
  }

  private Outcome outcome(Dependency dependency, Function<String, State> states, Duration now) {
    String service = dependency.service();
    Duration since = startedAt.get(service);
    if (since == null) {
      return pending.contains(service) ? new Awaited("start") : new Failed("was not started");
    }
    Outcome outcome =
        switch (dependency.condition()) {
          case "service_healthy" -> healthy(states.apply(service));
          case "service_completed_successfully" -> completed(states.apply(service));
          default -> new Met();
        };
    return outcome instanceof Awaited(String what)
            && !needed.contains(service)
            && now.minus(since).compareTo(patience) > 0
        ? new Failed("did not %s within %s".formatted(what, DurationText.of(patience)))
        : outcome;
  }

  private static Outcome healthy(State state) {
    if (state.status().equals("exited")) {
      return exited(state);
    }
    return switch (state.status().equals("restarting") ? "starting" : state.health()) {
      case "healthy" -> new Met();
      case "unhealthy" -> new Failed("is unhealthy");
      case "" -> new Failed("has no health check");
      default -> new Awaited("become healthy");
    };
  }

  private static Outcome completed(State state) {
    if (!state.status().equals("exited")) {
      return new Awaited("complete");
    }
    return state.exitCode() == 0 ? new Met() : exited(state);
  }

  private static Outcome exited(State state) {
    return new Failed("exited with exit code " + state.exitCode());
  }

  /**
   * Records the attempt to start a service.
   *
   * @param refusal the engine's reason if it failed
   * @throws EnvironmentFailed if it failed, and the service is needed
   */
  void attempted(String service, Optional<String> refusal, Duration now) {
    if (refusal.isPresent()) {
      giveUp(service, "the engine refused to start it: " + refusal.get());
    } else {
      pending.remove(service);
      startedAt.put(service, now);
    }
  }

  private void giveUp(String service, String reason) {
    if (needed.contains(service)) {
      throw new EnvironmentFailed("service `%s` cannot start: %s".formatted(service, reason));
    }
    pending.remove(service);
    givenUp.put(service, reason);
  }

  /** The services that will not start, with the reason. */
  SortedMap<String, String> givenUp() {
    return givenUp;
  }

  /** What the last call of {@link #next} found missing, such as "db1 to become healthy". */
  List<String> awaited() {
    return awaited.entrySet().stream()
        .map(each -> each.getKey() + " to " + each.getValue())
        .toList();
  }
}
