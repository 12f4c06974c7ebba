package dev.ordeal.benchmarks;

import java.time.Duration;
import java.util.List;
import org.apache.commons.statistics.descriptive.Median;

/** The times to start, recycle and remove an environment. */
public record Turnover(List<Row> rows) {
  public Turnover {
    rows = List.copyOf(rows);
  }

  /**
   * The times of one operation.
   *
   * @param times one or more measured times
   * @param limit the limit for the longest time
   */
  public record Row(String what, List<Duration> times, Duration limit) {
    public Row {
      times = times.stream().sorted().toList();
    }

    public Duration least() {
      return times.getFirst();
    }

    public Duration median() {
      double[] millis = times.stream().mapToDouble(Duration::toMillis).toArray();
      return Duration.ofMillis(Math.round(Median.withDefaults().evaluate(millis)));
    }

    public Duration most() {
      return times.getLast();
    }

    public boolean isGood() {
      return most().compareTo(limit) <= 0;
    }
  }

  public boolean isGood() {
    return rows.stream().allMatch(Row::isGood);
  }
}
