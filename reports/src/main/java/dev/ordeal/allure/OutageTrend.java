package dev.ordeal.allure;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.pages.Markup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The time without writes as a metric of Allure 3, which draws it over all builds. Runs that differ
 * in their seed alone share one metric, and Allure averages them.
 */
final class OutageTrend {
  private OutageTrend() {}

  /**
   * The content of a file whose name ends in {@code -perf.json}; empty if the time was not
   * measured.
   *
   * @param id that of the result
   */
  static Optional<String> json(
      String id, RunDescription run, List<Verdict> verdicts, RunClock clock) {
    return AllureText.writesOut(verdicts).map(figure -> json(id, run, figure, clock));
  }

  private static String json(String id, RunDescription run, Figure figure, RunClock clock) {
    Map<String, Object> metric = new LinkedHashMap<>();
    String scenario = run.scenarioFile().replaceFirst("\\.ya?ml$", "");
    String agent = run.agent() + (run.world().equals("simulated") ? ", simulated" : "");
    metric.put("id", id);
    metric.put(
        "key",
        String.join("/", "writes-out", run.world(), run.agent(), run.environment(), scenario));
    metric.put("value", figure.value());
    metric.put("start", clock.millis(0));
    metric.put("stop", clock.millis(clock.endNs()));
    metric.put("title", Markup.readable(scenario + " under " + agent));
    metric.put("unit", figure.unit());
    metric.put("better", "lower");
    metric.put("group", "writes-out");
    metric.put("groupTitle", "Writes out");
    return ResultsFolder.json(List.of(metric));
  }
}
