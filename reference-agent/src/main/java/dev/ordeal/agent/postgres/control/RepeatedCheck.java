package dev.ordeal.agent.postgres.control;

import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Repeats a check that may fail or hang, one attempt at a time, and measures for how long it has
 * not passed.
 *
 * <p>A fault that all nodes share must be visible on the candidates whenever it is overdue on the
 * leader. So the interval and the delay of a report together are less than the timeout, and a fault
 * is still reported for a while after its end.
 */
final class RepeatedCheck {
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(10);
  private static final Duration LONGEST_UNREPORTED = Duration.ofSeconds(5);

  private final World world;
  private final Supplier<DynamicSettings> settings;
  private final Supplier<Optional<Impairment>> check;
  private final Impairment whileHanging;
  private Optional<Impairment> failure = Optional.empty();
  private Duration lasted = Duration.ZERO;
  private Optional<Ended> ended = Optional.empty();

  private record Ended(Impairment impairment, Moment reportedUntil) {}

  /**
   * @param check one attempt; empty if it passes
   * @param whileHanging what an attempt means that has not returned
   */
  RepeatedCheck(
      World world,
      Supplier<DynamicSettings> settings,
      Supplier<Optional<Impairment>> check,
      Impairment whileHanging) {
    this.world = world;
    this.settings = settings;
    this.check = check;
    this.whileHanging = whileHanging;
  }

  /** Makes attempts while {@code applies}, until {@code closed}. */
  void run(TaskGroup group, BooleanSupplier applies, BooleanSupplier closed) {
    Duration idle = Duration.ZERO;
    while (!closed.getAsBoolean()) {
      world.sleep(STEP);
      idle = idle.plus(STEP);
      boolean failing = isFailing();
      if (failing || idle.plus(STEP).compareTo(interval()) > 0) {
        idle = Duration.ZERO;
        if (applies.getAsBoolean()) {
          attempt(group);
        } else {
          forget();
        }
      }
    }
  }

  private void attempt(TaskGroup group) {
    var result = new AtomicReference<Impairment>();
    Task attempt = group.spawn("health check", () -> check.get().ifPresent(result::set));
    for (Duration hung = STEP; !attempt.join(STEP); hung = hung.plus(STEP)) {
      waited(hung);
    }
    Optional.ofNullable(result.get()).ifPresentOrElse(this::failed, this::passed);
  }

  private Duration interval() {
    DynamicSettings now = settings.get();
    return min(
        min(now.timing().timeToLive().minus(STEP), LONGEST_INTERVAL),
        Impairment.timeout(now).dividedBy(2));
  }

  private synchronized boolean isFailing() {
    return failure.filter(Impairment::preventsService).isPresent();
  }

  /** A wait is no evidence that a failure of another kind persists. */
  private synchronized void waited(Duration hung) {
    if (failure.orElse(whileHanging).kind() == whileHanging.kind()) {
      lasted = lasted.plus(STEP);
    } else if (!isFailing() || hung.compareTo(LONGEST_UNREPORTED) >= 0) {
      passed();
    }
  }

  private synchronized void failed(Impairment found) {
    if (!found.preventsService() || failure.orElse(whileHanging).kind() != found.kind()) {
      passed();
    } else if (failure.isPresent()) {
      // The pause before this attempt.
      lasted = lasted.plus(STEP);
    }
    failure = Optional.of(found);
  }

  /** There is other evidence that the server works, so an attempt that hangs counts from zero. */
  synchronized void progressed() {
    if (failure.isEmpty()) {
      passed();
    }
  }

  private synchronized void passed() {
    Impairment last = failure.orElse(whileHanging);
    if (last.preventsService() && hasLasted()) {
      ended =
          Optional.of(
              new Ended(
                  new Impairment(last.kind(), "until a moment ago, " + last.reason()),
                  world.monotonic().plus(LONGEST_INTERVAL)));
    }
    failure = Optional.empty();
    lasted = Duration.ZERO;
  }

  /** The results so far were those of another server process. */
  synchronized void forget() {
    passed();
    ended = Optional.empty();
  }

  /** Returns at once. */
  synchronized Optional<Impairment> impairment() {
    Optional<Impairment> current =
        failure
            .or(() -> Optional.of(whileHanging).filter(_ -> hasLasted()))
            .map(found -> found.lasting(lasted));
    Optional<Impairment> recent =
        ended.filter(last -> world.monotonic().isBefore(last.reportedUntil)).map(Ended::impairment);
    return current.filter(Impairment::preventsService).or(() -> recent).or(() -> current);
  }

  private boolean hasLasted() {
    Duration delay = min(Impairment.timeout(settings.get()).dividedBy(4), LONGEST_UNREPORTED);
    return lasted.compareTo(delay) >= 0;
  }
}
