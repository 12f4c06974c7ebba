package dev.ordeal.analysis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What readers of a run must know although it changes no verdict. */
public final class Warnings {
  private Warnings() {}

  /** One line each. */
  public static List<String> of(Run run) {
    return Stream.of(
            Degradation.beyondOutage(run).map(Degradation::warning),
            Overload.of(run).map(Overload::warning))
        .flatMap(Optional::stream)
        .toList();
  }
}
