package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Reach;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * A shortage of CPU time on the machine that ran the containers. The times of such a run say little
 * about the environment, so one that {@linkplain #mayExplain narrowly} exceeds its bound is
 * inconclusive.
 *
 * <p>It shows in the answers to the server sensor: the query takes under a millisecond, waits for
 * no lock or disk, and bypasses the links. The fastest answer is subtracted, so that the distance
 * to the engine does not count.
 *
 * <p>The scheduler prefers processes that mostly sleep, so those answers can be quick while an
 * agent that has work waits for seconds. A run in which the CPUs were hardly ever idle therefore
 * counts too. On a virtual machine, a shortage also shows as steal time.
 *
 * @param delayNs one answer in ten was at least this much slower than the fastest; 0 if that was
 *     insignificant
 * @param stolenNs how long the hypervisor held up a running process; empty if that was
 *     insignificant
 * @param busyPercent how busy the CPUs were over the whole run; empty if they had time to spare
 */
public record Overload(long delayNs, Optional<Long> stolenNs, Optional<Integer> busyPercent) {
  /** Begins the words of a verdict that is inconclusive because of an overload. */
  public static final String EXCUSE = "The machine was overloaded, which may explain this time";

  private static final Function<Evidence, Optional<Overload>> ANALYSIS = Overload::analyze;

  /** Within one reading of the counters, which is a second. */
  private static final Duration LEAST_STOLEN = Duration.ofMillis(100);

  private static final Duration LEAST_DELAY = Duration.ofMillis(25);
  private static final int LEAST_SAMPLES = 50;

  /** A recovery alone saturates two CPUs for a few seconds, but not for a whole run. */
  private static final int LEAST_BUSY_PERCENT = 90;

  /** Saturated CPUs lengthen the work of a recovery, but not its lease or other timeouts. */
  private static final Duration MOST_LOST_TO_SATURATION = Duration.ofSeconds(5);

  /** About as many processes have to run one after another in a recovery. */
  private static final int WAITS_IN_A_RECOVERY = 20;

  /** Empty if the run shows none. */
  public static Optional<Overload> of(Run run) {
    return run.evidence().once(ANALYSIS);
  }

  private static Optional<Overload> analyze(Evidence evidence) {
    if (evidence.run().world().equals("simulated")) {
      return Optional.empty();
    }
    Run run = Run.of(evidence);
    var found =
        new Overload(
            delayNs(run), Optional.of(stolenNs(run)).filter(ns -> ns > 0), busyPercent(evidence));
    return found.explainedNs() > 0 ? Optional.of(found) : Optional.empty();
  }

  private static Optional<Integer> busyPercent(Evidence evidence) {
    return evidence
        .of(Event.CpuLoad.class)
        .filter(load -> load.busyNs() > 0)
        .map(load -> (int) (100 * load.busyNs() / (load.busyNs() + load.spareNs())))
        .filter(percent -> percent >= LEAST_BUSY_PERCENT)
        .findFirst();
  }

  /** From the first step until the environment has settled. */
  private static long stolenNs(Run run) {
    long from = run.startOf(Phase.FAULTS).orElse(Long.MAX_VALUE);
    long to = run.settledNs();
    return run.evidence()
        .of(Event.CpuStolen.class)
        .filter(each -> each.toNs() > from && each.fromNs() < to)
        .mapToLong(Overload::heldUpNs)
        .filter(ns -> ns >= LEAST_STOLEN.toNanos())
        .sum();
  }

  /** Idle CPUs lose nothing, so the share is that of the time in which CPUs had work. */
  private static long heldUpNs(Event.CpuStolen period) {
    double share = (double) period.stolenNs() / (period.stolenNs() + period.busyNs());
    return Math.min(period.stolenNs(), Math.round(share * (period.toNs() - period.fromNs())));
  }

  /** Servers count from the warm-up until their first fault. */
  private static long delayNs(Run run) {
    long from = run.startOf(Phase.WARM_UP).orElse(Long.MAX_VALUE);
    long[] times =
        run.evidence()
            .of(Event.ServerSample.class)
            .filter(sample -> sample.reach() == Reach.ANSWERED && sample.sentNs() >= from)
            .filter(sample -> !wasAffected(run, sample))
            .mapToLong(sample -> sample.atNs() - sample.sentNs())
            .sorted()
            .toArray();
    long delayNs = times.length < LEAST_SAMPLES ? 0 : times[times.length * 9 / 10] - times[0];
    return delayNs < LEAST_DELAY.toNanos() ? 0 : delayNs;
  }

  private static boolean wasAffected(Run run, Event.ServerSample sample) {
    return run.faults().stream()
        .anyMatch(fault -> fault.askedNs() <= sample.atNs() && fault.concerns(sample.node()));
  }

  /** Whether the time may be within its bound on an idle machine. Twice the bound never is. */
  public boolean mayExplain(long measuredNs, Duration bound) {
    return measuredNs - bound.toNanos() <= Math.min(bound.toNanos(), explainedNs());
  }

  /** Slow answers and saturation are signs of the same waits, so they are not added. */
  private long explainedNs() {
    long saturationNs = busyPercent.isPresent() ? MOST_LOST_TO_SATURATION.toNanos() : 0;
    return Math.max(WAITS_IN_A_RECOVERY * delayNs, saturationNs) + stolenNs.orElse(0L);
  }

  /** What was seen and what follows from it, in one line. */
  public String explanation() {
    String delay =
        "One in ten of the simplest queries to a server without a fault waited %s or more. "
            .formatted(text(delayNs));
    return (delayNs > 0 ? delay : "")
        + busyPercent.map("The CPUs were busy for %d %% of the run. "::formatted).orElse("")
        + stolenNs
            .map(ns -> "The hypervisor withheld the CPUs for %s (steal time). ".formatted(text(ns)))
            .orElse("")
        + "Times are longer than with enough CPUs, and that alone can break promises. Repeat the"
        + " run with more CPUs or less other work.";
  }

  private static String text(long nanos) {
    return DurationText.of(Duration.ofMillis(nanos / 1_000_000));
  }
}
