package dev.ordeal.benchmarks;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.containers.SpareEnvironment;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how long it takes to start, recycle and remove environments and to take over frozen
 * spares. A first start, which is not counted, builds missing images.
 */
final class TurnoverRun implements AutoCloseable {
  /** The number of environments, and of spares. */
  static final int ROUNDS = 3;

  /** How often each environment is recycled. */
  static final int RECYCLES = 3;

  /** How long each spare stays frozen. */
  static final Duration FROZEN = Duration.ofSeconds(10);

  private static final Duration START_LIMIT = Duration.ofSeconds(8);
  private static final Duration RECYCLE_LIMIT = Duration.ofSeconds(4);
  private static final Duration END_LIMIT = Duration.ofSeconds(3);
  private static final Duration SPARE_LIMIT = Duration.ofSeconds(1);
  private static final Duration CALL = Duration.ofSeconds(2);
  private static final int WRITES = 100;

  private final EnvironmentPlan plan;
  private final World world;
  private final List<Duration> starts = new ArrayList<>();
  private final List<Duration> recycles = new ArrayList<>();
  private final List<Duration> ends = new ArrayList<>();
  private final List<Duration> spares = new ArrayList<>();
  private volatile Runnable removal = () -> {};
  private volatile boolean closed;

  TurnoverRun(EnvironmentPlan plan, World world) {
    this.plan = plan;
    this.world = world;
  }

  /** Takes about two minutes. */
  Turnover measure() {
    try (var first = new ContainerEnvironment(plan, world)) {
      setRemoval(first::close);
      first.start();
    }
    for (int i = 0; i < ROUNDS; i++) {
      environment();
      spare();
    }
    return new Turnover(
        List.of(
            new Turnover.Row("start", starts, START_LIMIT),
            new Turnover.Row("reset", recycles, RECYCLE_LIMIT),
            new Turnover.Row("remove", ends, END_LIMIT),
            new Turnover.Row("switch to a spare", spares, SPARE_LIMIT)));
  }

  private void environment() {
    try (var environment = new ContainerEnvironment(plan, world)) {
      setRemoval(environment::close);
      timed(starts, environment::start);
      for (int i = 0; i < RECYCLES; i++) {
        use(environment);
        timed(recycles, environment::recycle);
      }
      timed(ends, environment::close);
    }
  }

  private void spare() {
    try (var spare = new SpareEnvironment(plan, world)) {
      setRemoval(spare::close);
      spare.prepare();
      world.sleep(FROZEN);
      Moment begin = world.monotonic();
      try (Environment taken = spare.take()) {
        spares.add(world.monotonic().since(begin));
        setRemoval(taken::close);
        use(taken);
      }
    }
  }

  /** Writes some rows, since an unused environment would be recycled at once. */
  private static void use(Environment environment) {
    try (Session session = environment.sessions().open(new Entry.Primary(), CALL)) {
      for (int i = 1; i <= WRITES; i++) {
        session.append("w", i, CALL);
      }
    } catch (SessionFailure e) {
      throw new IllegalStateException("could not write to the benchmark environment", e);
    }
  }

  /** Sets what {@link #close} must remove. */
  private void setRemoval(Runnable action) {
    removal = action;
    if (closed) {
      throw new IllegalStateException("interrupted");
    }
  }

  private void timed(List<Duration> times, Runnable work) {
    Moment begin = world.monotonic();
    work.run();
    times.add(world.monotonic().since(begin));
  }

  /** Removes the current environment and aborts the measurement. May be called from any thread. */
  @Override
  public void close() {
    closed = true;
    removal.run();
  }
}
