package dev.ordeal.assess;

import dev.ordeal.assess.advice.Weakness;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renders an assessment as Markdown, for a pull request. */
final class AssessmentMarkdown {
  private static final Pattern CODE_OR_MARKUP = Pattern.compile("(`[^`]+`)|[\\\\<\\[*@&`|]");

  private AssessmentMarkdown() {}

  static String of(AssessmentText text) {
    var out = new StringBuilder("## " + text.summary().headline() + "\n\n");
    list(
        out,
        text.summary().facts().entrySet().stream()
            .map(each -> each.getKey() + ": " + each.getValue())
            .toList());
    list(out, text.comparison());
    for (Weakness weakness : text.assessment().weaknesses()) {
      out.append("**").append(escaped(weakness.sentence())).append("**");
      weakness
          .advice()
          .ifPresent(advice ->
              out.append(' ')
                  .append(escaped(advice.change()))
                  .append(advice.price().isEmpty() ? "" : " Price: " + advice.price())
                  .append(' ')
                  .append(escaped(weakness.proof())));
      weakness
          .source()
          .ifPresent(source ->
              out.append(
                  " ([%s](%s), a %s)".formatted(weakness.rule(), source, text.kind(weakness))));
      out.append("\n\n");
    }
    for (AssessmentText.Step step : text.change()) {
      out.append(escaped(step.sentence()))
          .append("\n\n")
          .append(step.code().isEmpty() ? "" : step.code().indent(4) + "\n");
    }
    for (AssessmentTables.Table table :
        Stream.concat(text.tables().measured().stream(), text.tables().predicted().stream())
            .toList()) {
      out.append("### ")
          .append(table.title())
          .append("\n\n")
          .append(row(table.columns()))
          .append(row(table.columns().stream().map(_ -> "---").toList()));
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

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static void list(StringBuilder out, List<String> lines) {
    lines.forEach(line -> out.append("- ").append(escaped(line)).append('\n'));
    out.append(lines.isEmpty() ? "" : "\n");
  }

  /** Code spans have no escapes, and need none. */
  private static String escaped(String text) {
    return CODE_OR_MARKUP
        .matcher(text.replaceAll("\\s+", " "))
        .replaceAll(found -> found.group(1) == null ? "\\\\$0" : "$0");
  }
}
