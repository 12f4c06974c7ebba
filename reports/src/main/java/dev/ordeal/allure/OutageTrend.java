package dev.ordeal.allure;

import dev.ordeal.checks.Figure;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.pages.Markup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The time without writes as a metric of Allure 3, which draws it over all builds. Runs that differ
 * in their seed alone share one metric, and Allure averages them. Lower bounds are a metric of
 * their own, so that they lower no average of exact times.
 */
final class OutageTrend {
  private OutageTrend() {}

  /**
   * The content of a file whose name ends in {@code -perf.json}.
   *
   * @param id that of the result
   */
  static String json(String id, RunDescription run, Figure figure, RunClock clock) {
    Map<String, Object> metric = new LinkedHashMap<>();
    String scenario = run.scenarioFile().replaceFirst("\\.ya?ml$", "");
    String setting = TestIdentity.setting(run);
    String group = figure.isLowerBound() ? "writes-out-at-least" : "writes-out";
    metric.put("id", id);
    metric.put("key", String.join("/", group, run.world(), setting, run.environment(), scenario));
    metric.put("value", figure.value());
    metric.put("start", clock.millis(0));
    metric.put("stop", clock.millis(clock.endNs()));
    metric.put(
        "title",
        Markup.readable(
            "%s%s on %s under %s%s"
                .formatted(
                    figure.isLowerBound() ? "at least: " : "",
                    scenario,
                    run.environment(),
                    setting,
                    run.world().equals("simulated") ? ", simulated" : "")));
    metric.put("unit", figure.unit());
    metric.put("better", "lower");
    metric.put("group", group);
    metric.put("groupTitle", figure.isLowerBound() ? "Writes out, lower bounds" : "Writes out");
    return ResultsFolder.json(List.of(metric));
  }
}
