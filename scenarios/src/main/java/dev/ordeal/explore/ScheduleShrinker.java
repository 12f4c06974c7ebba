package dev.ordeal.explore;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Shrinks a schedule that breaks a promise, as long as it breaks the same one: fewer steps first,
 * then shorter times, a simpler workload and environment. A smaller schedule hits the agents at
 * other instants, so each is tried with a few seeds.
 */
final class ScheduleShrinker {
  private static final int SEEDS_PER_SCHEDULE = 4;
  private static final Duration SHORTEST = Duration.ofMillis(100);
  private static final String SIMPLEST_ENVIRONMENT = "three-nodes";

  /** Promises that hold in every environment and under any faults. */
  private static final Set<String> IN_EVERY_ENVIRONMENT =
      Set.of("leaders-at-once", "old-sessions-closed", "every-node-streams-again");

  private final String promise;
  private final Set<? extends Decorator> decorators;
  private final IntPredicate mayGoOn;
  private DraftScenario draft;
  private long seed;
  private int simulations;

  private ScheduleShrinker(
      DraftScenario draft,
      long seed,
      String promise,
      Set<? extends Decorator> decorators,
      IntPredicate mayGoOn) {
    this.draft = draft;
    this.seed = seed;
    this.promise = promise;
    this.decorators = decorators;
    this.mayGoOn = mayGoOn;
  }

  /**
   * A schedule and the seed with which it breaks the promise.
   *
   * @param simulations the number of simulations needed
   */
  record Shrunk(DraftScenario draft, long seed, int simulations) {}

  /**
   * The smallest schedule found while {@code mayGoOn} accepts the number of simulations so far.
   *
   * @param draft a schedule that breaks {@code promise} with {@code seed}
   */
  static Shrunk shrink(
      DraftScenario draft,
      long seed,
      String promise,
      Set<? extends Decorator> decorators,
      IntPredicate mayGoOn) {
    var shrinker = new ScheduleShrinker(draft, seed, promise, decorators, mayGoOn);
    shrinker.shrink();
    return new Shrunk(shrinker.draft, shrinker.seed, shrinker.simulations);
  }

  private void shrink() {
    keepOnePromise();
    boolean smaller = true;
    while (smaller && mayGoOn.test(simulations)) {
      smaller = removeSteps();
      smaller |= shortenTimes();
      smaller |= simplifyWorkloadAndEnvironment();
    }
  }

  /** Removes the other promises, which may need a larger workload. */
  private void keepOnePromise() {
    SequencedMap<String, Object> one = new LinkedHashMap<>(draft.promises());
    one.keySet().retainAll(Set.of(promise));
    if (!one.isEmpty()) {
      accept(draft.withPromises(one));
    }
  }

  /** Removes steps, halves first, then single ones. */
  private boolean removeSteps() {
    boolean any = false;
    for (int size = Math.max(1, draft.steps().size() / 2); size >= 1; size /= 2) {
      int from = 0;
      while (from < draft.steps().size()) {
        List<DraftStep> fewer = new ArrayList<>(draft.steps());
        fewer.subList(from, Math.min(fewer.size(), from + size)).clear();
        if (!fewer.isEmpty()
            && essentialSteps(fewer) == essentialSteps(draft.steps())
            && acceptEither(keepTimes(fewer, from, size), draft.withSteps(fewer))) {
          any = true;
        } else {
          from += size;
        }
      }
    }
    return any;
  }

  /**
   * The schedule with fewer steps, where the remaining ones keep their start times: a targeted
   * fault needs its exact time.
   */
  private DraftScenario keepTimes(List<DraftStep> fewer, int from, int size) {
    if (from >= fewer.size()) {
      return draft.withSteps(fewer);
    }
    Duration waited =
        draft.steps().stream()
            .skip(from)
            .limit(size)
            .map(DraftStep::after)
            .reduce(Duration.ZERO, Duration::plus);
    List<DraftStep> later = new ArrayList<>(fewer);
    later.set(from, later.get(from).after(later.get(from).after().plus(waited)));
    return draft.withSteps(later);
  }

  private boolean shortenTimes() {
    boolean any = false;
    for (int i = 0; i < draft.steps().size(); i++) {
      DraftStep step = draft.steps().get(i);
      if (!step.after().isZero()) {
        any |= accept(with(i, step.after(Duration.ZERO)));
      }
      step = draft.steps().get(i);
      Optional<Duration> lasts = step.lasts();
      if (lasts.isPresent() && lasts.get().compareTo(SHORTEST) > 0) {
        any |= accept(with(i, step.lasting(rounded(lasts.get().dividedBy(2)))));
      }
    }
    return any;
  }

  /** Rounds down to a number that is easier to read. */
  private static Duration rounded(Duration time) {
    long millis = time.toMillis();
    long unit = millis >= 2000 ? 500 : millis >= 200 ? 100 : 10;
    return Duration.ofMillis(Math.max(SHORTEST.toMillis(), millis / unit * unit));
  }

  private DraftScenario with(int index, DraftStep step) {
    List<DraftStep> steps = new ArrayList<>(draft.steps());
    steps.set(index, step);
    return draft.withSteps(steps);
  }

  private boolean simplifyWorkloadAndEnvironment() {
    boolean any = false;
    for (String key : List.of("registers", "reads", "long-sessions")) {
      SequencedMap<String, Object> less = new LinkedHashMap<>(draft.workload());
      if (less.remove(key) != null && !isNeeded(key)) {
        any |= accept(draft.withWorkload(less));
      }
    }
    for (String key : List.copyOf(draft.environment().changes().keySet())) {
      // The only change to a user's environment is the agent that makes it fit for the simulation.
      if (EnvironmentLibrary.shippedNames().contains(draft.environment().name())) {
        any |= acceptIfValid(draft.withEnvironment(draft.environment().without(key)));
      }
    }
    boolean alone = draft.promises().keySet().equals(Set.of(promise));
    if (alone
        && IN_EVERY_ENVIRONMENT.contains(promise)
        && !draft.environment().name().equals(SIMPLEST_ENVIRONMENT)) {
      any |= acceptIfValid(draft.withEnvironment(draft.environment().named(SIMPLEST_ENVIRONMENT)));
    }
    return any;
  }

  /** Whether a remaining promise needs this part of the workload. */
  private boolean isNeeded(String key) {
    return switch (key) {
      case "registers" -> draft.promises().containsKey("registers-linearizable");
      case "long-sessions" -> draft.promises().containsKey("old-sessions-closed");
      default -> false;
    };
  }

  /** The steps or the promise may need a node, a setting or an archive that is left out. */
  private boolean acceptIfValid(DraftScenario smaller) {
    return smaller.read(new Problems()).isPresent()
        && (isUsual(smaller) || !isUsual(draft))
        && accept(smaller);
  }

  private boolean isUsual(DraftScenario one) {
    return ScheduleGenerator.promises(one.environment().plan()).containsKey(promise);
  }

  private static long essentialSteps(List<DraftStep> steps) {
    return steps.stream().filter(DraftStep::essential).count();
  }

  private boolean acceptEither(DraftScenario one, DraftScenario other) {
    return accept(one) || (!one.equals(other) && accept(other));
  }

  private boolean accept(DraftScenario smaller) {
    for (int i = 0; i < SEEDS_PER_SCHEDULE && mayGoOn.test(simulations); i++) {
      simulations++;
      if (ScheduleRun.of(smaller, seed + i, decorators).breaks(promise)) {
        draft = smaller;
        seed += i;
        return true;
      }
    }
    return false;
  }
}
