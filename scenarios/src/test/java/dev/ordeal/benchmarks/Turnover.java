package dev.ordeal.benchmarks;

import java.time.Duration;
import java.util.List;
import org.apache.commons.statistics.descriptive.Median;

/** The times to start, recycle and remove an environment. */
record Turnover(List<Row> rows) {
  Turnover {
    rows = List.copyOf(rows);
  }

  /**
   * The times of one operation.
   *
   * @param times one or more measured times
   * @param limit the limit for the longest time
   */
  record Row(String what, List<Duration> times, Duration limit) {
    Row {
      times = times.stream().sorted().toList();
    }

    Duration least() {
      return times.getFirst();
    }

    Duration median() {
      double[] millis = times.stream().mapToDouble(Duration::toMillis).toArray();
      return Duration.ofMillis(Math.round(Median.withDefaults().evaluate(millis)));
    }

    Duration most() {
      return times.getLast();
    }

    boolean isGood() {
      return most().compareTo(limit) <= 0;
    }
  }

  boolean isGood() {
    return rows.stream().allMatch(Row::isGood);
  }
}
