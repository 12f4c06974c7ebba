package dev.ordeal.pages.trials;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.safety.SafetyFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The page of many runs: distributions side by side, every trial as a column that links to its own
 * page. Outages are divided into their phases.
 */
public final class TrialsPage {
  /** The parts of an outage. Its other figures lie within these, or are not times. */
  private static final List<String> PHASES =
      List.of("detection", "election", "promotion", "routing", "client");

  /** A limit that is further away than this many times the greatest value is only named. */
  private static final double FARTHEST_LIMIT = 2.5;

  /** Gaps between more columns than this would leave none of them in a narrow window. */
  private static final int MOST_WITH_GAPS = 60;

  private final List<TrialGroup> groups;
  private final StringBuilder html = new StringBuilder();

  private TrialsPage(List<TrialGroup> groups) {
    this.groups = groups;
  }

  /** The page as text, with the groups in their order; each trial is in one of them. */
  public static String of(List<TrialGroup> groups, List<SafetyFinding> safety) {
    var page = new TrialsPage(groups);
    String title = "%d trials: %s".formatted(page.count(), counts(groups));
    return page.write(
        new TrialsResult(
            SafetyFinding.colour(page.worst(), safety),
            SafetyFinding.qualified(title, page.worst() == Outcome.PASS, safety),
            List.of(),
            "",
            safety),
        "Each column is one trial: how long clients could not write, divided into phases."
            + " The shortest come first. Click a column to open the page of its trial.");
  }

  /**
   * The same for trials that were judged together, and of which not every run folder was kept.
   *
   * @param groups one for each distribution; a trial may be in several
   */
  public static String of(TrialsResult result, List<TrialGroup> groups) {
    return new TrialsPage(groups)
        .write(
            result,
            "Each column is one trial, the lowest value first. A dashed line marks the promised"
                + " limit if it is in range. Outages are divided into phases. Click a column to"
                + " open the page of its trial; pale columns have no page, because their run"
                + " folders were not kept.");
  }

  private String write(TrialsResult result, String explanation) {
    Map<String, List<TrialGroup>> sections = new LinkedHashMap<>();
    groups.forEach(
        group -> sections.computeIfAbsent(group.section(), _ -> new ArrayList<>()).add(group));
    html.append("<header class=\"%s\">\n".formatted(result.outcome().text()));
    html.append(Html.element("h1", result.title()));
    if (!result.note().isEmpty()) {
      html.append(Html.element("p", "title", result.note()));
    }
    html.append(Html.safety(result.safety())).append("</header>\n");
    findings(result.findings());
    html.append(Html.element("p", "explanation", explanation));
    html.append("\n<ul class=\"phases\">");
    PHASES.forEach(phase -> html.append("<li><i class=\"%s\"></i>%s</li>".formatted(phase, phase)));
    html.append("<li><i class=\"unknown\"></i>not divided into phases</li>");
    if (groups.stream()
        .flatMap(group -> group.trials().stream())
        .anyMatch(ShownTrial::isLowerBound)) {
      html.append("<li>▲ a lower bound: the true value may be greater</li>");
    }
    html.append("</ul>\n");
    sections.forEach(this::section);
    return PageFrame.of(
        result.title(), PageFrame.resource(TrialsPage.class, "trials.css"), html.toString());
  }

  private void findings(List<TrialsResult.Finding> findings) {
    if (findings.isEmpty()) {
      return;
    }
    html.append("<ul class=\"promises\">\n");
    for (TrialsResult.Finding finding : findings) {
      html.append("<li>")
          .append(Html.element("strong", finding.outcome().text(), finding.word()))
          .append(' ')
          .append(Html.text(finding.promise()))
          .append(Html.element("small", finding.counts()))
          .append("</li>\n");
    }
    html.append("</ul>\n");
  }

  private int count() {
    return groups.stream().mapToInt(group -> group.trials().size() + group.notRun()).sum();
  }

  private Outcome worst() {
    return groups.stream()
        .flatMap(group -> group.trials().stream())
        .map(ShownTrial::outcome)
        .reduce(Outcome::worse)
        .orElse(Outcome.INCONCLUSIVE);
  }

  /** {@code 38 held, 2 broken}. */
  private static String counts(List<TrialGroup> groups) {
    List<String> counts = new ArrayList<>();
    for (Outcome outcome : Outcome.values()) {
      counts.add(
          groups.stream().mapToLong(group -> group.count(outcome)).sum() + " " + outcome.text());
    }
    counts.add(groups.stream().mapToInt(TrialGroup::notRun).sum() + " could not be run");
    counts.removeIf(count -> count.startsWith("0 "));
    return String.join(", ", counts);
  }

  private void section(String name, List<TrialGroup> side) {
    double greatest =
        side.stream()
            .flatMap(group -> group.trials().stream())
            .mapToDouble(ShownTrial::value)
            .max()
            .orElse(0);
    double top =
        side.stream()
            .flatMap(group -> group.limit().stream())
            .mapToDouble(TrialGroup.Limit::value)
            .filter(limit -> limit <= greatest * FARTHEST_LIMIT)
            .reduce(greatest, Math::max);
    html.append("<section>\n").append(Html.heading(name)).append("<div class=\"groups\">\n");
    side.forEach(group -> group(group, top));
    html.append("</div>\n</section>\n");
  }

  private void group(TrialGroup group, double top) {
    html.append("<div class=\"group\"><div class=\"chart\">\n")
        .append(Html.element("h3", group.name()));
    html.append(Html.element("p", counts(List.of(group))));
    String limit = group.limit().map(each -> "; " + each.text() + " promised").orElse("");
    html.append(
        Html.element(
            "p",
            "spread",
            group.spread().isEmpty() ? "no time was measured" : group.spread() + limit));
    if (top > 0 && !group.byValue().isEmpty()) {
      columns(group, top);
    }
    html.append("</div>\n").append(Html.safety(group.safety()));
    html.append("<details><summary>every trial</summary>\n");
    group
        .repeat()
        .ifPresent(command ->
            html.append("<p>This command repeats one trial; change the seed to repeat another:<br>")
                .append(Html.element("code", command))
                .append("</p>\n"));
    html.append("<ul>\n");
    for (ShownTrial trial : group.trials()) {
      String text = Html.text(describe(trial));
      html.append("<li>")
          .append(
              trial
                  .page()
                  .map(page -> "<a href=\"%s\">%s</a>".formatted(Html.text(page), text))
                  .orElse(text))
          .append("</li>\n");
    }
    html.append("</ul></details>\n</div>\n");
  }

  private void columns(TrialGroup group, double top) {
    List<ShownTrial> trials = group.byValue();
    String unit =
        trials.stream()
            .flatMap(trial -> trial.figure().stream())
            .map(Figure::unit)
            .findFirst()
            .orElse("s");
    String style = trials.size() > MOST_WITH_GAPS ? "columns many" : "columns";
    html.append("<div class=\"%s\">\n".formatted(style));
    for (double line : lines(top)) {
      html.append(
          "<i class=\"line\" style=\"bottom:%s\"><span>%s</span></i>"
              .formatted(percent(line / top), Html.text(new Figure("", line, unit).text())));
    }
    group
        .limit()
        .map(TrialGroup.Limit::value)
        .filter(limit -> limit <= top)
        .ifPresent(limit ->
            html.append(
                "<i class=\"limit\" style=\"bottom:%s\"></i>".formatted(percent(limit / top))));
    trials.forEach(trial -> column(trial, top));
    html.append("</div>\n");
  }

  private void column(ShownTrial trial, double top) {
    String element = trial.page().isPresent() ? "a" : "b";
    String link = trial.page().map(page -> " href=\"%s\"".formatted(Html.text(page))).orElse("");
    double value = trial.value();
    html.append(
        "<%s class=\"%s\"%s title=\"%s\" style=\"height:%s\">"
            .formatted(
                element,
                SafetyFinding.colour(trial.outcome(), trial.safety()).text()
                    + (trial.isLowerBound() ? " at-least" : ""),
                link,
                Html.text(describe(trial)),
                percent(value / top)));
    double rest = value;
    for (Figure part : trial.measured()) {
      if (part.hasValue() && PHASES.contains(part.name())) {
        part(part.name(), part.value() / Math.max(1e-9, value));
        rest -= part.value();
      }
    }
    if (rest > 1e-6) {
      part("unknown", rest / value);
    }
    html.append("</%s>\n".formatted(element));
  }

  private void part(String style, double share) {
    html.append(
        "<i class=\"%s\" style=\"height:%s\"></i>".formatted(Html.text(style), percent(share)));
  }

  /** Two to five round numbers up to {@code top}. */
  private static List<Double> lines(double top) {
    double step = Math.pow(10, Math.floor(Math.log10(top)));
    while (top / step < 2) {
      step /= 2;
    }
    while (top / step > 5) {
      step *= 2;
    }
    List<Double> lines = new ArrayList<>();
    for (int i = 0; i * step <= top; i++) {
      lines.add(i * step);
    }
    return lines;
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.3f%%", share * 100);
  }

  private static String describe(ShownTrial trial) {
    return "seed %d: %s%s%s"
        .formatted(
            trial.seed(),
            trial.outcome().text(),
            trial.measured().stream()
                .map(figure -> ", " + figure.label() + " " + figure.text())
                .collect(Collectors.joining()),
            SafetyFinding.suffix(trial.safety()));
  }
}
