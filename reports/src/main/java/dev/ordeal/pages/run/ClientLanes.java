package dev.ordeal.pages.run;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.pages.run.Stretch.Kind;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the lanes of the timeline picture that show what the clients saw; the page draws the same
 * as rates and phases that can be zoomed.
 */
final class ClientLanes {
  private ClientLanes() {}

  /**
   * @param limit the longest promised outage; empty if none was promised
   */
  static List<Lane> of(
      Run run, Optional<TimelineData.OutageTimes> outage, Optional<Duration> limit) {
    double end = Math.max(1e-3, Stretch.seconds(run.endNs()));
    double[] edges = Intervals.edges(end, 0, 0, TimelineData.writesPerSecond(run), outage);
    List<Lane> lanes = new ArrayList<>();
    lanes.add(lane("writes", ClientRates.of(run, Run::isPrimaryWrite, edges)));
    outage.ifPresent(times -> lanes.add(outage(times, limit)));
    if (run.evidence().of(Event.ApplicationCall.class).findAny().isPresent()) {
      lanes.add(lane("application", ClientRates.ofApplication(run, edges)));
    }
    return lanes;
  }

  private static Lane lane(String name, ClientRates rates) {
    List<List<Stretch>> rows = new ArrayList<>();
    rows.add(answered(rates.edges(), rates.succeeded(), Kind.SUCCEEDED));
    rows.add(answered(rates.edges(), rates.failed(), Kind.FAILED));
    List<Stretch> lost = answered(rates.edges(), rates.lost(), Kind.LOST);
    if (!lost.isEmpty()) {
      rows.add(lost);
    }
    return new Lane(name, rows);
  }

  private static Lane outage(TimelineData.OutageTimes outage, Optional<Duration> limit) {
    String text =
        outage.length()
            + " without writes"
            + limit.map(most -> ", at most " + DurationText.of(most) + " promised").orElse("");
    List<List<Stretch>> rows = new ArrayList<>();
    rows.add(List.of(new Stretch(outage.from(), outage.to(), Kind.OUT, text)));
    if (!outage.phases().isEmpty()) {
      rows.add(
          outage.phases().stream()
              .filter(TimelineData.Phase::known)
              .map(phase -> new Stretch(phase.from(), phase.to(), Kind.PHASE, phase.name()))
              .toList());
    }
    return new Lane("outage", rows);
  }

  /** One bar for successive intervals with such answers. */
  private static List<Stretch> answered(List<Double> edges, List<Integer> counts, Kind kind) {
    List<Stretch> bars = new ArrayList<>();
    double from = -1;
    for (int i = 0; i < counts.size(); i++) {
      boolean any = counts.get(i) > 0;
      if (any && from < 0) {
        from = edges.get(i);
      }
      boolean last = i + 1 == counts.size() || counts.get(i + 1) == 0;
      if (any && last) {
        bars.add(new Stretch(from, edges.get(i + 1), kind, ""));
        from = -1;
      }
    }
    return bars;
  }
}
