package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The samples of one kind, for looking up what a sensor or a client saw around an instant. */
public final class Readings<T extends Event> {
  /** The slowest sensor samples every 3 s. */
  private static final long VALID_NS = 4_000_000_000L;

  private final SortedMap<String, List<T>> byTarget;
  private final ToLongFunction<T> instant;

  /**
   * @param instant the one by which a sample is looked up
   */
  public Readings(List<T> samples, Function<T, String> target, ToLongFunction<T> instant) {
    byTarget = Views.group(Views.sort(samples, instant), target);
    this.instant = instant;
  }

  public Set<String> targets() {
    return byTarget.keySet();
  }

  /** The last sample at or before {@code ns}. */
  public Optional<T> upTo(String target, long ns) {
    List<T> samples = byTarget.getOrDefault(target, List.of());
    int count = Views.countUpTo(samples, instant, ns);
    return count == 0 ? Optional.empty() : Optional.of(samples.get(count - 1));
  }

  /** The first sample after {@code ns}. */
  public Optional<T> after(String target, long ns) {
    List<T> samples = byTarget.getOrDefault(target, List.of());
    int count = Views.countUpTo(samples, instant, ns);
    return count == samples.size() ? Optional.empty() : Optional.of(samples.get(count));
  }

  /** Whether the last sample up to {@code ns} matches; false without a recent one. */
  boolean show(String target, long ns, Predicate<T> condition) {
    return upTo(target, ns)
        .filter(sample -> ns - sample.atNs() <= VALID_NS)
        .filter(condition)
        .isPresent();
  }
}
