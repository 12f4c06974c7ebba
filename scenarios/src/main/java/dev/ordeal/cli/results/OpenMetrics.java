package dev.ordeal.cli.results;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.safety.ObservedFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Results as OpenMetrics text. It is also valid in the older text format of Prometheus, which the
 * textfile collector of the node exporter reads: so there are only gauges and summaries, and no
 * timestamps.
 *
 * <p>Runs of the same scenario, environment, agent and world are added up. The seed is no label,
 * since each one would begin a new time series.
 */
final class OpenMetrics {
  private static final String FAILED_TO_RUN = "failed to run";
  private static final Pattern OF_A_NODE = Pattern.compile("(connections) to (.*)", Pattern.DOTALL);

  private final Map<String, Family> families = new TreeMap<>();

  private OpenMetrics() {}

  static String of(List<RunResult> results, Optional<ReviewResult> review) {
    var metrics = new OpenMetrics();
    results.forEach(metrics::add);
    review.ifPresent(metrics::add);
    return metrics.families.values().stream()
        .map(Family::text)
        .collect(Collectors.joining("", "", "# EOF\n"));
  }

  private void add(ReviewResult review) {
    Map<String, String> labels = Map.of("cluster", review.cluster());
    review
        .worstCases()
        .forEach((failure, seconds) ->
            family(
                    "ordeal_worst_case_seconds",
                    Type.GAUGE,
                    "seconds",
                    "The longest outage that the settings allow.")
                .add(with(labels, "failure", failure), seconds));
    Family weaknesses =
        family("ordeal_weaknesses", Type.GAUGE, "", "Weaknesses that an assessment found.");
    List<ReviewResult.Case> found =
        review.cases().stream().filter(each -> !each.name().equals(ReviewResult.VERDICT)).toList();
    long warnings = found.stream().filter(ReviewResult.Case::isWarning).count();
    weaknesses.add(with(labels, "kind", "weakness"), (double) (found.size() - warnings));
    weaknesses.add(with(labels, "kind", "warning"), (double) warnings);
  }

  private void add(RunResult result) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("scenario", result.scenario());
    labels.put("environment", result.environment());
    labels.put("agent", result.agent());
    result.store().ifPresent(store -> labels.put("store", store));
    labels.put("world", result.world());
    String outcome =
        result.judgement().map(judgement -> judgement.outcome().text()).orElse(FAILED_TO_RUN);
    Family runs = family("ordeal_runs", Type.GAUGE, "", "Runs by verdict.");
    for (Outcome each : Outcome.values()) {
      runs.add(with(labels, "verdict", each.text()), outcome.equals(each.text()) ? 1 : 0);
    }
    runs.add(with(labels, "verdict", FAILED_TO_RUN), outcome.equals(FAILED_TO_RUN) ? 1 : 0);
    result.judgement().stream()
        .flatMap(judgement -> judgement.verdicts().stream())
        .forEach(verdict -> add(verdict, with(labels, "promise", verdict.promise())));
    add("writes_out", "seconds", result.safety().outage(), labels);
    add("lost_writes", "", result.safety().lostWrites(), labels);
    add("primaries", "", result.safety().primaries(), labels);
    family(
            "ordeal_overloaded_runs",
            Type.GAUGE,
            "",
            "Runs on a machine that was short of CPU time.")
        .add(labels, result.safety().overload().isPresent() ? 1 : 0);
  }

  private void add(String name, String unit, ObservedFact fact, Map<String, String> labels) {
    boolean isComplete = fact.value().isPresent() && !fact.isLowerBound();
    family("ordeal_safety_unobserved", Type.GAUGE, "", "Runs that did not fully observe a fact.")
        .add(with(labels, "fact", name), isComplete ? 0 : 1);
    String metric = metricName("safety_" + name, new Unit(unit, 1));
    fact.value()
        .ifPresent(value ->
            family(metric, Type.SUMMARY, unit, "A safety fact, promised or not.")
                .add(isComplete ? labels : lowerBound(labels), value));
  }

  /** Lower bounds are a series of their own, so that no quantile mixes them with exact values. */
  private static Map<String, String> lowerBound(Map<String, String> labels) {
    return with(labels, "certainty", "at least");
  }

  private void add(Verdict verdict, Map<String, String> labels) {
    Family promises =
        family("ordeal_promises", Type.GAUGE, "", "Verdicts on each promise, by verdict.");
    for (Outcome each : Outcome.values()) {
      promises.add(with(labels, "verdict", each.text()), verdict.outcome() == each ? 1 : 0);
    }
    verdict.figures().stream()
        .filter(Figure::hasValue)
        .forEach(figure -> add(figure, figure.isLowerBound() ? lowerBound(labels) : labels));
  }

  private void add(Figure figure, Map<String, String> labels) {
    Matcher ofNode = OF_A_NODE.matcher(figure.name());
    boolean isOfNode = ofNode.matches();
    String name = isOfNode ? ofNode.group(1) : figure.name();
    Unit unit = Unit.of(figure.unit());
    family(metricName(name, unit), Type.SUMMARY, unit.word, "Measured: " + name + ".")
        .add(
            isOfNode ? with(labels, "node", ofNode.group(2)) : labels,
            figure.value() * unit.factor);
  }

  private Family family(String name, Type type, String unit, String help) {
    return families.computeIfAbsent(name, _ -> new Family(name, type, unit, help));
  }

  private static String metricName(String figure, Unit unit) {
    String name = figure.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
    return "ordeal_" + name + (unit.word.isEmpty() ? "" : "_" + unit.word);
  }

  private static Map<String, String> with(Map<String, String> labels, String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(labels);
    more.put(name, value);
    return more;
  }

  private enum Type {
    GAUGE,
    SUMMARY
  }

  /** Prometheus has base units only. */
  private record Unit(String word, double factor) {
    static Unit of(String unit) {
      return switch (unit) {
        case "s" -> new Unit("seconds", 1);
        case "ms" -> new Unit("seconds", 1e-3);
        case "%" -> new Unit("ratio", 1e-2);
        case "B" -> new Unit("bytes", 1);
        default -> new Unit("", 1);
      };
    }
  }

  /** The samples of one metric, by their labels. */
  private record Family(
      String name,
      Type type,
      String unit,
      String help,
      Map<Map<String, String>, List<Double>> samples) {
    Family(String name, Type type, String unit, String help) {
      this(name, type, unit, help, new LinkedHashMap<>());
    }

    void add(Map<String, String> labels, double value) {
      samples.computeIfAbsent(labels, _ -> new ArrayList<>()).add(value);
    }

    String text() {
      var text = new StringBuilder();
      text.append("# TYPE %s %s\n".formatted(name, type.name().toLowerCase(Locale.ROOT)));
      if (!unit.isEmpty()) {
        text.append("# UNIT %s %s\n".formatted(name, unit));
      }
      text.append("# HELP %s %s\n".formatted(name, help));
      samples.forEach((labels, values) -> {
        double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        double sum = values.stream().mapToDouble(Double::doubleValue).sum();
        if (type == Type.GAUGE) {
          sample(text, "", labels, sum);
          return;
        }
        sample(text, "", with(labels, "quantile", "0"), sorted[0]);
        sample(text, "", with(labels, "quantile", "0.5"), median(sorted));
        sample(text, "", with(labels, "quantile", "1"), sorted[sorted.length - 1]);
        sample(text, "_sum", labels, sum);
        sample(text, "_count", labels, sorted.length);
      });
      return text.toString();
    }

    private void sample(
        StringBuilder text, String suffix, Map<String, String> labels, double value) {
      text.append(name)
          .append(suffix)
          .append(
              labels.entrySet().stream()
                  .map(label -> label.getKey() + "=\"" + escaped(label.getValue()) + "\"")
                  .collect(Collectors.joining(",", "{", "}")))
          .append(' ')
          .append(number(value))
          .append('\n');
    }

    private static double median(double[] values) {
      return Median.withDefaults().withCopy(true).evaluate(values);
    }

    private static String number(double value) {
      return value == Math.rint(value) && Math.abs(value) < 1e15
          ? Long.toString((long) value)
          : Double.toString(Math.round(value * 1e9) / 1e9);
    }

    private static String escaped(String value) {
      return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
  }
}
