package dev.ordeal.certificate;

import dev.ordeal.checks.Outcome;
import dev.ordeal.pages.Html;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.ObservedFact;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.safety.SafetyText;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** The table of all trials of one scenario, with the figure of each promise. */
final class TrialTable {
  private TrialTable() {}

  /**
   * @param promises the columns
   * @param trials in the order in which they ran
   */
  static String of(Certification certification, List<Promise> promises, List<TrialRecord> trials) {
    var table = new StringBuilder("<div class=\"wide\"><table class=\"trials\">\n<thead><tr>");
    table.append(Html.element("th", "trial")).append(Html.element("th", "seed"));
    table.append(Html.element("th", "offset, s"));
    for (Promise promise : promises) {
      String unit = promise.unit().equals("1") ? "" : ", " + promise.unit();
      table.append(Html.element("th", promise.name() + unit));
    }
    boolean hasOutages =
        promises.stream().noneMatch(promise -> promise.name().equals("writes-out"))
            && trials.stream()
                .anyMatch(trial -> trial.safety().flatMap(Safety::details).isPresent());
    if (hasOutages) {
      table.append(Html.element("th", SafetyFinding.OUTAGE));
    }
    table.append(Html.element("th", "lost writes")).append(Html.element("th", "split brain"));
    table.append(Html.element("th", "outcome")).append("</tr></thead>\n<tbody>\n");
    for (int i = 0; i < trials.size(); i++) {
      TrialRecord trial = trials.get(i);
      row(i + 1, promises, trial, TrialSafety.of(trial, certification), hasOutages, table);
    }
    return table.append("</tbody></table></div>\n").toString();
  }

  private static void row(
      int number,
      List<Promise> promises,
      TrialRecord trial,
      RunSafety safety,
      boolean hasOutages,
      StringBuilder table) {
    table.append("<tr>").append(Html.element("td", Integer.toString(number)));
    table.append(Html.element("td", Long.toString(trial.seed())));
    table.append(Html.element("td", number(OptionalDouble.of(trial.offsetSeconds()), "s")));
    for (Promise promise : promises) {
      Found found = trial.promises().get(promise.name());
      table.append(found == null ? "<td>–</td>" : cell(found, promise.unit()));
    }

    if (hasOutages) {
      table.append(marked("td", safety.outage().outcome(), SafetyText.length(safety.outage())));
    }
    ObservedFact lost = safety.lostWrites();
    table.append(
        marked("td", lost.outcome(), lost.text(CertificateText.value(lost.value(), "1"), "0")));
    table.append(marked("td", safety.primaries().outcome(), safety.primaries().text("yes", "no")));
    table.append(marked("td", trial.outcome(), trial.outcome().text()));
    table.append("</tr>\n");
    String note = trial.words();
    if (safety.overload().isPresent()) {
      note += (note.isEmpty() ? "" : " ") + "The machine was overloaded.";
    }
    if (trial.kept().isPresent()) {
      note += (note.isEmpty() ? "" : " ") + "Evidence: " + trial.kept().get().path();
    }
    if (!note.isEmpty()) {
      table
          .append(
              "<tr class=\"why\"><td colspan=\"%s\">"
                  .formatted(promises.size() + (hasOutages ? 7 : 6)))
          .append(Html.text(note))
          .append("</td></tr>\n");
    }
  }

  /** The figure, and the outcome unless the promise held. */
  private static String cell(Found found, String unit) {
    String figure =
        found.value().isEmpty()
            ? number(found.value(), unit)
            : found.figure(unit).text(value -> number(OptionalDouble.of(value), unit));
    return found.outcome() == Outcome.PASS
        ? Html.element("td", found.value().isPresent() ? figure : "held")
        : marked("td", found.outcome(), figure + " " + found.outcome().text());
  }

  /** An element in the colour of {@code outcome}. */
  static String marked(String element, Outcome outcome, String text) {
    return switch (outcome) {
      case PASS -> Html.element(element, text);
      case INCONCLUSIVE -> Html.element(element, "open", text);
      case FAIL -> Html.element(element, "bad", text);
    };
  }

  /** Times have as many decimals in every row. */
  private static String number(OptionalDouble value, String unit) {
    return value.isPresent() && unit.equals("s")
        ? String.format(Locale.ROOT, "%.3f", value.getAsDouble())
        : CertificateText.value(value, "1");
  }
}
