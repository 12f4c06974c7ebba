package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Computes the rate at which a run wrote WAL, as a measure of how busy the database was. */
public final class WalRate {
  /** Its name among the figures of a verdict. */
  public static final String FIGURE = "WAL per second";

  private WalRate() {}

  /**
   * The bytes of WAL per second from the warm-up to the first fault; empty if less than a second
   * was sampled.
   */
  public static OptionalDouble of(Run run) {
    long fromNs = run.startOf(Phase.WARM_UP).orElse(0L);
    long toNs = run.firstFaultNs().orElse(run.settledNs());
    List<Event.ServerSample> samples =
        run.evidence()
            .of(Event.ServerSample.class)
            .filter(each ->
                each.atNs() >= fromNs
                    && each.atNs() < toNs
                    && each.lsn().isPresent()
                    && each.role().equals(Optional.of("PRIMARY")))
            .toList();
    double seconds =
        samples.isEmpty() ? 0 : (samples.getLast().atNs() - samples.getFirst().atNs()) / 1e9;
    return seconds < 1
        ? OptionalDouble.empty()
        : OptionalDouble.of(
            position(samples.getLast()).minus(position(samples.getFirst())) / seconds);
  }

  private static Lsn position(Event.ServerSample sample) {
    return Lsn.parse(sample.lsn().orElseThrow());
  }
}
