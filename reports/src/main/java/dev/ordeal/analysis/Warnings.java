package dev.ordeal.analysis;

import java.util.List;
import java.util.stream.Stream;

/** What readers of a run must know although it changes no verdict. */
public final class Warnings {
  private Warnings() {}

  /** One line each. */
  public static List<String> of(Run run) {
    return Stream.concat(
            Degradation.beyondOutage(run).map(Degradation::warning).stream(),
            apartFromService(run).stream())
        .toList();
  }

  /** For readers who have been told already that service was degraded. */
  public static List<String> apartFromService(Run run) {
    return Overload.of(run).map(Overload::warning).stream().toList();
  }
}
