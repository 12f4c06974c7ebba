package dev.ordeal.trials;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * How long the phases of trials take, from their events, for one trial at a time. Any thread may
 * report events.
 */
public final class PhaseTimes implements Consumer<Event> {
  private static final double NS = 1e9;
  private static final double SECONDS_OF_AN_HOUR = 3600;

  private final Map<Phase, List<Double>> seconds = new EnumMap<>(Phase.class);
  private final List<Double> afterwards = new ArrayList<>();
  private final List<Double> totals = new ArrayList<>();

  /** The phases of the current trial; an aborted one enters a phase twice. */
  private final Map<Phase, Long> current = new EnumMap<>(Phase.class);

  private Phase phase = Phase.START;
  private long sinceNs;

  @Override
  public synchronized void accept(Event event) {
    switch (event) {
      case Event.PhaseStarted started -> {
        if (!current.isEmpty()) {
          current.merge(phase, started.atNs() - sinceNs, Long::sum);
        }
        phase = started.phase();
        sinceNs = started.atNs();
        current.putIfAbsent(phase, 0L);
      }
      case Event.RunEnded ended -> current.merge(phase, ended.atNs() - sinceNs, Long::sum);
      default -> {}
    }
  }

  /**
   * Ends the current trial.
   *
   * @param total from the call that started it to its verdict
   * @param counts false to ignore it, for example if it could not run
   */
  public synchronized void endTrial(Duration total, boolean counts) {
    if (counts) {
      double all = total.toNanos() / NS;
      double phases = current.values().stream().mapToLong(Long::longValue).sum() / NS;
      current.forEach(
          (each, ns) -> seconds.computeIfAbsent(each, _ -> new ArrayList<>()).add(ns / NS));
      afterwards.add(all - phases);
      totals.add(all);
    }
    current.clear();
  }

  /** One line with the medians in seconds; empty without a trial that counts. */
  public synchronized String text() {
    if (totals.isEmpty()) {
      return "";
    }
    double total = median(totals);
    Stream<String> phases =
        seconds.entrySet().stream().map(each -> part(name(each.getKey()), each.getValue()));
    return String.format(
        Locale.ROOT,
        "A trial takes %.1f s (%.0f per hour): %s (medians in seconds).",
        total,
        SECONDS_OF_AN_HOUR / total,
        String.join(", ", Stream.concat(phases, Stream.of(part("judging", afterwards))).toList()));
  }

  private static String part(String name, List<Double> values) {
    return String.format(Locale.ROOT, "%s %.1f", name, median(values));
  }

  private static double median(List<Double> values) {
    double[] array = values.stream().mapToDouble(Double::doubleValue).toArray();
    return Median.withDefaults().evaluate(array);
  }

  private static String name(Phase phase) {
    return switch (phase) {
      case START -> "start";
      case WARM_UP -> "warm-up";
      case FAULTS -> "steps";
      case HEAL -> "healing";
      case SETTLE -> "settling";
      case COLLECT -> "collecting";
    };
  }
}
