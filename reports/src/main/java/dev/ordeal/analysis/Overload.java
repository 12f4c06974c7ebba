package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Reach;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * A shortage of CPU time on the machine that ran the containers. The times of such a run say little
 * about the environment, so one that {@linkplain #mayExplain narrowly} exceeds its bound is
 * inconclusive.
 *
 * <p>It shows in the answers to the server sensor: the query takes under a millisecond, waits for
 * no lock or disk, and bypasses the links. The fastest answer is subtracted, so that the distance
 * to the engine does not count.
 *
 * @param delayNs one answer in ten was at least this much slower than the fastest
 */
public record Overload(long delayNs) {
  private static final Duration LEAST_DELAY = Duration.ofMillis(25);
  private static final int LEAST_SAMPLES = 50;

  /** About as many processes have to run one after another in a recovery. */
  private static final int WAITS_IN_A_RECOVERY = 20;

  /** Empty if the run shows none. Servers count from the warm-up until their first fault. */
  public static Optional<Overload> of(Run run) {
    if (run.evidence().run().world().equals("simulated")) {
      return Optional.empty();
    }
    long from = run.startOf(Phase.WARM_UP).orElse(Long.MAX_VALUE);
    long[] times =
        run.evidence()
            .of(Event.ServerSample.class)
            .filter(sample -> sample.reach() == Reach.ANSWERED && sample.sentNs() >= from)
            .filter(sample -> !wasAffected(run, sample))
            .mapToLong(sample -> sample.atNs() - sample.sentNs())
            .sorted()
            .toArray();
    if (times.length < LEAST_SAMPLES) {
      return Optional.empty();
    }
    return Optional.of(new Overload(times[times.length * 9 / 10] - times[0]))
        .filter(overload -> overload.delayNs >= LEAST_DELAY.toNanos());
  }

  private static boolean wasAffected(Run run, Event.ServerSample sample) {
    return run.faults().stream()
        .anyMatch(fault -> fault.askedNs() <= sample.atNs() && fault.concerns(sample.node()));
  }

  /** Whether the time may be within its bound on an idle machine. Twice the bound never is. */
  public boolean mayExplain(long measuredNs, Duration bound) {
    return measuredNs - bound.toNanos() <= Math.min(bound.toNanos(), WAITS_IN_A_RECOVERY * delayNs);
  }

  /** What was seen and what follows from it, in one line. */
  public String explanation() {
    return ("One in ten of the simplest queries to a server"
            + " without a fault waited %s or more. Times are longer than with enough CPUs, and"
            + " that alone can break promises. Repeat the run with more CPUs or less other work.")
        .formatted(DurationText.of(Duration.ofMillis(delayNs / 1_000_000)));
  }
}
