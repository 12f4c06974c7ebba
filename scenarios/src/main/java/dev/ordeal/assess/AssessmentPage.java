package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders an assessment as an HTML page. Its first screen has the verdict, the worst weakness and
 * what to change.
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
    html.append(
        "<header class=\"%s\">%s%s</header>\n"
            .formatted(
                style(
                    assessment.outcome(),
                    !assessment.weaknesses().isEmpty() || text.lostWrites() > 0),
                Html.element("h1", text.headline()),
                Html.paragraph(assessment.tested().cluster())));
    list("Against the baseline", text.comparison());
    if (!assessment.weaknesses().isEmpty()) {
      html.append(Html.heading("Weaknesses, the worst first"));
      if (text.hasPatch()) {
        html.append(
            "<p><a href=\"%1$s\">%1$s</a> %2$s</p>\n"
                .formatted(AssessmentFiles.PATCH, AssessmentText.ABOUT_PATCH));
      }
      html.append("<ol>\n");
      assessment.weaknesses().forEach(this::weakness);
      html.append("</ol>\n");
    }
    text.tables().forEach(this::table);
    list("The price of the advice", text.sideEffects());
    list("Limits", text.limits());
    list("Assumed", assessment.tested().assumptions());
    list("Your files", assessment.tested().notes());
    return PageFrame.of(
        text.headline(),
        PageFrame.resource(AssessmentPage.class, "assessment.css"),
        html.toString());
  }

  private void weakness(Weakness weakness) {
    html.append("<li><p><b>").append(prose(weakness.sentence())).append("</b></p>\n");
    weakness
        .advice()
        .ifPresent(advice -> {
          html.append(
              "<p>%s <span class=\"%s\">%s</span></p>\n"
                  .formatted(
                      prose(advice.change()),
                      weakness.confirmed() ? "held" : "inconclusive",
                      prose(weakness.proof())));
          html.append(
              advice.price().isEmpty()
                  ? ""
                  : "<p><small>Price: " + prose(advice.price()) + "</small></p>\n");
        });
    String code = (weakness.diff() + "\n" + weakness.command()).strip();
    if (!code.isEmpty()) {
      html.append(Html.element("pre", code));
    }
    html.append("</li>\n");
  }

  private void table(AssessmentText.Table table) {
    html.append(Html.heading(table.title().replace("->", "→")))
        .append("<div class=\"table\"><table>\n<tr>");
    AssessmentText.COLUMNS.forEach(column -> html.append(Html.element("th", column)));
    for (AssessmentText.Row row : table.rows()) {
      FailureResult result = row.result();
      html.append(
          "</tr>\n<tr><td><a href=\"%s\">%s</a></td>"
              .formatted(
                  PageFrame.link(result.run() + "/" + RunFolder.PAGE),
                  Html.text(result.failure().title())));
      row.cells()
          .subList(1, row.cells().size() - 1)
          .forEach(cell -> html.append(Html.element("td", cell.replace("->", "→"))));
      html.append(
          Html.element(
              "td",
              style(
                  result.outcome(),
                  !result.harms().isEmpty() || result.lostWrites().orElse(0L) > 0),
              row.cells().getLast()));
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
