package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.checks.Outcome;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders an assessment as an HTML page. Its first screen has the verdict, the worst figures and
 * the changes that matter most.
 */
final class AssessmentPage {
  private final AssessmentText text;
  private final Assessment assessment;
  private final StringBuilder html = new StringBuilder();

  AssessmentPage(AssessmentText text) {
    this.text = text;
    this.assessment = text.assessment();
  }

  String html() {
    AssessmentSummary summary = text.summary();
    Outcome outcome = assessment.finished() ? assessment.outcome() : Outcome.INCONCLUSIVE;
    html.append(
        "<header class=\"%s\">%s<dl class=\"safety\">\n"
            .formatted(
                style(outcome, !assessment.weaknesses().isEmpty() || summary.lostWrites() > 0),
                Html.element("h1", summary.headline())));
    summary.facts().forEach((name, value) -> html.append(Html.definition(name, value)));
    html.append("</dl></header>\n");
    list("Against the baseline", text.comparison());
    if (!summary.mostImportant().isEmpty()) {
      html.append(Html.heading("What to change first")).append("<ol>\n");
      summary.mostImportant().forEach(this::change);
      html.append("</ol>\n");
    }
    text.tables().measured().forEach(this::table);
    list("The price of the advice", text.sideEffects());
    text.tables().predicted().forEach(this::table);
    if (!assessment.weaknesses().isEmpty()) {
      html.append(Html.heading("All weaknesses, the worst first")).append("<ol>\n");
      assessment.weaknesses().forEach(this::weakness);
      html.append("</ol>\n");
    }
    if (!text.change().isEmpty()) {
      html.append(Html.heading("Making the changes"));
    }
    for (AssessmentText.Step step : text.change()) {
      html.append("<p>%s</p>\n".formatted(prose(step.sentence())))
          .append(step.code().isEmpty() ? "" : Html.element("pre", step.code()));
    }
    list("Limits", text.limits());
    list("Assumed", assessment.tested().assumptions());
    list("Your files", assessment.tested().notes());
    return PageFrame.of(
        summary.headline(),
        PageFrame.resource(AssessmentPage.class, "assessment.css"),
        html.toString());
  }

  private void change(Weakness weakness) {
    html.append(
        "<li><p><b>%s</b> %s</p><small>%s</small></li>\n"
            .formatted(
                prose(weakness.advice().orElseThrow().change()),
                proof(weakness),
                prose(weakness.sentence())));
  }

  private void weakness(Weakness weakness) {
    html.append("<li><p><b>%s</b></p>\n".formatted(prose(weakness.sentence())));
    weakness
        .advice()
        .ifPresent(advice ->
            html.append("<p>%s %s</p>\n".formatted(prose(advice.change()), proof(weakness)))
                .append(
                    advice.price().isEmpty()
                        ? ""
                        : "<small>Price: " + prose(advice.price()) + "</small>\n"));
    weakness
        .source()
        .ifPresent(source ->
            html.append(
                "<small>A %s of the rule <a href=\"%s\">%s</a></small>"
                    .formatted(
                        text.kind(weakness), Html.text(source), Html.text(weakness.rule()))));
    html.append("</li>\n");
  }

  private static String proof(Weakness weakness) {
    return "<span class=\"%s\">%s</span>"
        .formatted(weakness.confirmed() ? "held" : "inconclusive", prose(weakness.proof()));
  }

  private void table(AssessmentTables.Table table) {
    html.append(Html.heading(table.title().replace("->", "→")))
        .append("<div class=\"table\"><table>\n<tr>");
    table.columns().forEach(column -> html.append(Html.element("th", column)));
    int verdict = Math.max(table.columns().indexOf("result"), table.columns().indexOf("verdict"));
    for (AssessmentTables.Row row : table.rows()) {
      String label = Html.text(row.label());
      html.append("</tr>\n<tr><td>")
          .append(
              row.link()
                  .map(link -> "<a href=\"%s\">%s</a>".formatted(PageFrame.link(link), label))
                  .orElse(label))
          .append("</td>");
      for (int i = 1; i < row.cells().size(); i++) {
        String cell = row.cells().get(i).replace("->", "→");
        html.append(
            i == verdict
                ? Html.element("td", style(row.outcome(), row.hasWarning()), cell)
                : Html.element("td", cell));
      }
    }
    html.append("</tr>\n</table></div>\n");
  }

  private void list(String heading, List<String> lines) {
    if (!lines.isEmpty()) {
      html.append(Html.heading(heading))
          .append(
              lines.stream()
                  .map(AssessmentPage::prose)
                  .collect(
                      Collectors.joining(
                          "</li>\n<li>", "<ul class=\"lines\"><li>", "</li></ul>\n")));
    }
  }

  private static String style(Outcome outcome, boolean hasWarning) {
    return outcome == Outcome.FAIL
        ? "broken"
        : outcome == Outcome.PASS && !hasWarning ? "held" : "inconclusive";
  }

  private static String prose(String sentence) {
    return Html.text(sentence).replaceAll("`([^`]+)`", "<code>$1</code>");
  }
}
