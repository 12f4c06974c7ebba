package dev.ordeal.certificate;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.ordeal.analysis.TargetText;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * What was done to a cluster that already runs, and what was measured. It claims nothing about
 * other failures.
 *
 * @param complete false if the drill was ended early, has left something, or has a run that cannot
 *     be read
 * @param facts about the cluster and the drill, by their labels
 */
public record DrillRecord(
    int schema, String cluster, boolean complete, Map<String, String> facts, List<Entry> runs) {
  public static final String FILE = "drill-record.html";
  public static final String CLAIM =
      "These are single measurements. They give no probability for a later failure.";
  static final int SCHEMA = 1;

  /**
   * One run.
   *
   * @param folder relative to the record
   * @param sha256 of the checksums of that folder
   * @param actions the faults and their ends, with the time of each
   */
  public record Entry(
      String scenario,
      String folder,
      String sha256,
      Outcome outcome,
      List<String> actions,
      @JsonIgnoreProperties("warning") List<SafetyFinding> measured,
      List<String> verdicts) {
    public static Entry of(
        Path record, RunFolder folder, Evidence evidence, List<Verdict> verdicts) {
      Instant start = Instant.parse(evidence.run().startedAt());
      List<String> actions =
          evidence
              .of(Event.FaultMarked.class)
              .filter(mark -> mark.mark() != FaultMark.SEEN_TO_BITE)
              .map(mark ->
                  "%s %s %s: %s"
                      .formatted(
                          start.plusNanos(mark.atNs()).truncatedTo(ChronoUnit.SECONDS),
                          mark.fault(),
                          TargetText.brief(mark.targets()),
                          switch (mark.mark()) {
                            case ASKED -> "requested";
                            case APPLIED -> "applied by " + mark.means();
                            case HEALED -> "ended: " + mark.words();
                            default -> "failed: " + mark.words();
                          }))
              .toList();
      return new Entry(
          evidence.run().scenario(),
          record.relativize(folder.path()).toString(),
          folder.sha256().orElse(""),
          Judge.overall(verdicts),
          actions,
          RunSafety.headlines(List.of(RunSafety.of(evidence, verdicts))),
          verdicts.stream()
              .map(each ->
                  "%s (%s): %s".formatted(each.promise(), each.bound(), each.outcome().text()))
              .toList());
    }
  }

  public static DrillRecord of(
      String cluster, boolean complete, Map<String, String> facts, List<Entry> runs) {
    return new DrillRecord(SCHEMA, cluster, complete, facts, runs);
  }

  public Outcome outcome() {
    return runs.stream()
        .map(Entry::outcome)
        .reduce(complete ? Outcome.PASS : Outcome.INCONCLUSIVE, Outcome::worse);
  }

  String page(VerificationKey signer) {
    String title = "Record of a drill on the cluster " + cluster;
    List<SafetyFinding> measured = runs.stream().flatMap(run -> run.measured.stream()).toList();
    var html =
        new StringBuilder(
            "<header class=\"%s\">%s%s</header>\n<dl>"
                .formatted(
                    SafetyFinding.colour(outcome(), measured).text(),
                    Html.element("h1", title),
                    Html.paragraph(
                        "%s. %s"
                            .formatted(
                                SafetyFinding.qualified(
                                    "In %d of %d runs every promise held"
                                        .formatted(
                                            runs.stream()
                                                .filter(run -> run.outcome == Outcome.PASS)
                                                .count(),
                                            runs.size()),
                                    false,
                                    measured),
                                (complete ? "" : "The drill did not end as planned. ") + CLAIM))));
    facts.forEach((label, text) -> html.append(Html.definition(label, text)));
    html.append(Html.definition("signed with", signer.fingerprint()))
        .append(Html.definition("to verify", "ordeal verify " + FILE + " --key PUBLIC-KEY"))
        .append("</dl>\n");
    for (Entry run : runs) {
      html.append("<section>")
          .append(Html.heading(run.scenario + ": " + run.outcome.text()))
          .append("<dl>");
      run.actions.forEach(action -> html.append(Html.definition("done", action)));
      html.append("</dl>\n").append(Html.safety(run.measured)).append("<dl>");
      html.append(Html.definition("promises", String.join("; ", run.verdicts)));
      html.append(
          "<dt>evidence</dt><dd><a href=\"%s\">%s</a></dd></dl></section>\n"
              .formatted(PageFrame.link(run.folder + "/" + RunFolder.PAGE), Html.text(run.folder)));
    }
    return PageFrame.of(
        title,
        "header { margin-bottom: 1rem; } dl { grid-template-columns: 11rem 1fr; } section {"
            + " break-inside: avoid; }",
        html + CertificatePage.ENVELOPE_START + CertificatePage.ENVELOPE_END);
  }
}
