package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import java.util.List;
import java.util.stream.Stream;

/** Renders an assessment as Markdown, for a pull request. */
final class AssessmentMarkdown {
  private AssessmentMarkdown() {}

  static String of(AssessmentText text) {
    var out =
        new StringBuilder(
            "## "
                + text.headline()
                + "\n\n"
                + escaped(text.assessment().tested().cluster())
                + ".\n\n");
    list(out, text.comparison());
    if (text.hasPatch()) {
      out.append("`%s` %s\n\n".formatted(AssessmentFiles.PATCH, AssessmentText.ABOUT_PATCH));
    }
    for (Weakness weakness : text.assessment().weaknesses()) {
      out.append("**").append(weakness.sentence()).append("**");
      weakness
          .advice()
          .ifPresent(advice ->
              out.append(' ')
                  .append(advice.change())
                  .append(advice.price().isEmpty() ? "" : " Price: " + advice.price())
                  .append(' ')
                  .append(escaped(weakness.proof())));
      out.append("\n\n")
          .append(fenced("diff", weakness.diff()))
          .append(fenced("sh", weakness.command()));
    }
    for (AssessmentText.Table table : text.tables()) {
      out.append("### ")
          .append(table.title())
          .append("\n\n")
          .append(row(AssessmentText.COLUMNS))
          .append(row(AssessmentText.COLUMNS.stream().map(_ -> "---").toList()));
      table.rows().forEach(row -> out.append(row(row.cells())));
      out.append('\n');
    }
    list(
        out,
        Stream.of(
                text.sideEffects(),
                text.limits(),
                text.assessment().tested().assumptions().stream().map("Assumed: "::concat).toList())
            .flatMap(List::stream)
            .toList());
    return out.toString();
  }

  private static String fenced(String language, String code) {
    return code.isEmpty() ? "" : "```" + language + "\n" + code.strip() + "\n```\n\n";
  }

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static void list(StringBuilder out, List<String> lines) {
    lines.forEach(line -> out.append("- ").append(escaped(line)).append('\n'));
    out.append(lines.isEmpty() ? "" : "\n");
  }

  private static String escaped(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("[\\\\<\\[*@&]", "\\\\$0");
  }
}
