package dev.ordeal.engine;

import dev.ordeal.checks.Availability;
import dev.ordeal.checks.ReadsBalanced;
import dev.ordeal.checks.ReadsDistributed;
import dev.ordeal.checks.ReplicaReadsNeverGoBack;
import dev.ordeal.checks.RequestsFailed;
import dev.ordeal.environment.Waiting;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The warm-up of a reused cluster, whose clients only have to connect. After a quick recovery the
 * run may have too few operations for a verdict; it then uses the saved time at its end.
 */
final class ShortWarmUp {
  private static final Duration SHORTEST = Duration.ofMillis(250);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** An outage is measured only at this rate, and after ten writes. */
  private static final double LEAST_WRITES_PER_SECOND = 10;

  private static final int WRITES = 15;

  /** Checks need up to 100 operations of a kind, and do not count the first few. */
  private static final int ENOUGH = 110;

  private final RunContext run;
  private final Scenario scenario;
  private Duration saved = Duration.ZERO;
  private long operationsOfWarmUp;

  ShortWarmUp(RunContext run, Scenario scenario) {
    this.run = run;
    this.scenario = scenario;
  }

  /**
   * These promises count connections, or take a share of all operations after the warm-up, which a
   * longer end would raise.
   */
  boolean isPossible() {
    return scenario.workload().application().isEmpty()
        && scenario.workload().background().isEmpty()
        && Stream.of(ReadsBalanced.class, ReadsDistributed.class, Availability.class)
            .noneMatch(this::promises);
  }

  void await(Moment loadStarted) {
    double rate = Math.max(LEAST_WRITES_PER_SECOND, scenario.workload().writesPerSecond());
    long millis = Math.max(SHORTEST.toMillis(), Math.round(1000 * WRITES / rate));
    Duration rest = Duration.ofMillis(millis).minus(run.world().monotonic().since(loadStarted));
    saved = rest.isPositive() ? scenario.warmUp().minus(rest) : scenario.warmUp();
    run.interruption().pause(rest);
    operationsOfWarmUp = run.answered().all();
  }

  /** Returns at once after a full warm-up. */
  void awaitEnoughOperations() {
    if (saved.isPositive()) {
      try (var _ = Waiting.begin(run.world(), "enough operations for a verdict")) {
        run.interruption().await(this::hasEnough, POLL_INTERVAL, saved);
      }
    }
  }

  private boolean hasEnough() {
    WorkloadPlan load = scenario.workload();
    AnsweredOperations answered = run.answered();
    return (load.writesPerSecond() == 0 || answered.writes() >= ENOUGH)
        && (load.readsPerSecond() == 0 || answered.reads() >= ENOUGH)
        && (load.registersPerSecond() == 0 || answered.registerOperations() >= ENOUGH)
        && (!promises(RequestsFailed.class) || answered.all() - operationsOfWarmUp >= ENOUGH)
        && (!promises(ReplicaReadsNeverGoBack.class) || answered.hasSeriesOfReads());
  }

  private boolean promises(Class<?> kind) {
    return scenario.promises().stream().anyMatch(kind::isInstance);
  }
}
