package dev.ordeal.pages.run;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WalRate;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.VerdictTable;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.Html;
import dev.ordeal.pages.PageFrame;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page of a run: one HTML file that needs no server and no other file. Its first screen shows
 * whether the promises held, how long writes were out, and why.
 */
public final class RunPage {
  private static final String ALERT_LEGEND =
      """
      <span><i class="pending"></i>alert is pending</span>
      <span><i class="firing"></i>alert fires</span>
      """;

  private final RunFolder folder;
  private final Evidence evidence;
  private final List<Verdict> verdicts;
  private final Expected expected;
  private final Details details;
  private final List<SafetyFinding> findings;
  private final StringBuilder html = new StringBuilder();

  /**
   * What the page states beyond the run's description and verdicts.
   *
   * @param quorum whether synchronous replication was quorum-based
   */
  public record Details(boolean quorum, RunSafety safety) {}

  private RunPage(
      RunFolder folder,
      Evidence evidence,
      List<Verdict> verdicts,
      Expected expected,
      Details details) {
    this.details = details;
    this.findings = RunSafety.headlines(List.of(details.safety()));
    this.folder = folder;
    this.evidence = evidence;
    this.verdicts = verdicts;
    this.expected = expected;
  }

  /**
   * The page as text.
   *
   * @param promises the checks that gave the verdicts, for the limits that they promise
   * @param repeat the command that repeats the run
   */
  public static String of(
      RunFolder folder,
      Evidence evidence,
      List<Check> promises,
      List<Verdict> verdicts,
      Expected expected,
      String repeat,
      Details details) {
    return new RunPage(folder, evidence, verdicts, expected, details).write(promises, repeat);
  }

  private String write(List<Check> promises, String repeat) {
    Run run = Run.of(evidence);
    Optional<Duration> limit = WritesOut.limit(promises);
    Optional<ShownOutage> outage =
        ShownOutage.of(run, promises, OutageFigures.length(verdicts, details.safety()));
    PhaseText phases = PhaseText.of(run, outage.map(ShownOutage::span));
    Explanation why = Explanation.of(verdicts, expected, outage, phases);
    boolean explainsService =
        why.cause()
            .filter(cause ->
                cause.promise().equals(Explanation.SERVICE) && cause.outcome() == Outcome.FAIL)
            .isPresent();
    header(
        why, Degradation.beyondOutage(run).filter(_ -> !explainsService).map(Degradation::warning));
    html.append(JudgedFigure.html(why, details.safety()));
    Explanation.service(verdicts)
        .filter(_ -> !explainsService)
        .ifPresent(service -> html.append(JudgedFigure.html(service)));
    html.append(OutageBlock.html(run, outage, limit, phases));
    html.append(
        PageFrame.resource(RunPage.class, "timeline.html")
            .formatted(evidence.list(Event.AlertsRead.class).isEmpty() ? "" : ALERT_LEGEND));
    promises();
    html.append(ProxyTable.html(evidence));
    about(repeat, WalRate.of(run));
    return PageFrame.of(
        headline(why) + ": " + evidence.run().scenario(),
        PageFrame.resource(RunPage.class, "timeline.css"),
        html.toString(),
        PageFrame.resource(RunPage.class, "logs.js")
            + PageFrame.resource(RunPage.class, "navigation.js")
            + PageFrame.resource(RunPage.class, "timeline.js"),
        TimelineData.of(folder, run, verdicts, why, outage, limit));
  }

  private String headline(Explanation why) {
    return SafetyFinding.qualified(why.headline(), why.outcome() == Outcome.PASS, findings);
  }

  private void header(Explanation why, Optional<String> degraded) {
    RunDescription run = evidence.run();
    html.append(
        "<header class=\"%s\">\n".formatted(SafetyFinding.colour(why.outcome(), findings).text()));
    html.append(Html.element("p", "title", run.scenario()));
    html.append("\n<h1>").append(Html.text(headline(why))).append("</h1>\n");
    html.append(Html.element("p", "why", why.why())).append('\n');
    html.append(Html.safety(findings));
    degraded.ifPresent(
        warning -> html.append("<p>" + Html.element("strong", "inconclusive", warning) + "</p>\n"));
    html.append(Html.element("p", "setting", setting(run))).append('\n');
    if (!expected.because().isBlank()) {
      html.append(Html.element("p", "because", "Expected because: " + expected.because().strip()));
    }
    html.append("</header>\n");
  }

  /** What was tested: {@code Simulated, without real servers · agent: reference · …}. */
  private String setting(RunDescription run) {
    if (run.world().equals("existing")) {
      return "On an existing cluster · agent: %s · environment: %s"
          .formatted(run.agent(), run.environment());
    }
    return "%s · agent: %s · environment: %s (%d nodes, %s replication)"
        .formatted(
            run.world().equals("simulated") ? "Simulated, without real servers" : "In containers",
            run.agent(),
            run.environment(),
            run.nodes().size(),
            run.synchronousStandbys() == 0
                ? "asynchronous"
                : details.quorum() ? "quorum" : "synchronous");
  }

  private void promises() {
    html.append("<section>\n").append(Html.heading("Promises")).append("<ul class=\"promises\">\n");
    List<VerdictTable.Row> rows = VerdictTable.of(verdicts).rows();
    for (int i = 0; i < rows.size(); i++) {
      VerdictTable.Row row = rows.get(i);
      html.append("<li>")
          .append(Html.element("strong", row.outcome().text(), row.outcome().text()));
      html.append(' ').append(Html.element("b", row.promise())).append(' ');
      html.append(Html.text(row.bound() + expectation(verdicts.get(i))));
      html.append(Html.element("p", row.words()));
      String measured =
          Stream.of(Promises.meaning(row.promise()), row.measured())
              .filter(text -> !text.isEmpty())
              .collect(Collectors.joining(". Result: "));
      if (!measured.isEmpty()) {
        html.append(Html.element("small", "Measured: " + measured + "."));
      }
      html.append("</li>\n");
    }
    html.append("</ul>\n</section>\n");
  }

  private String expectation(Verdict verdict) {
    String outcomes =
        expected.of(verdict.promise()).stream()
            .map(Outcome::text)
            .collect(Collectors.joining(" or "));
    return expected.isSurprise(verdict)
        ? " (expected: " + outcomes + ")"
        : verdict.outcome() == Outcome.PASS ? "" : " (as expected)";
  }

  private void about(String repeat, OptionalDouble walRate) {
    RunDescription run = evidence.run();
    html.append("<section>\n").append(Html.heading("About this run")).append("<dl>\n");
    String times =
        run.agentTiming().entrySet().stream()
            .map(time -> time.getKey() + " " + new Figure("", time.getValue(), "s").text())
            .collect(Collectors.joining(", "));
    html.append(Html.definition("HA agent", run.agent() + (times.isEmpty() ? "" : ": " + times)));
    html.append(Html.definition("environment", run.environment()));
    html.append(
        Html.definition(
            "run in",
            run.world().equals("simulated") ? "a simulation, without real servers" : run.world()));
    if (run.versions().containsKey("data")) {
      walRate.ifPresent(bytes ->
          html.append(
              Html.definition(
                  "WAL before the faults",
                  String.format(Locale.ROOT, "%.2f MB/s", bytes / (1 << 20)))));
    }
    html.append(Html.definition("started", run.startedAt()));
    if (!run.incident().isEmpty()) {
      html.append("<dt>based on incident</dt><dd>")
          .append(incident(run.incident()))
          .append("</dd>\n");
    }
    html.append("<dt>to repeat</dt><dd>").append(Html.element("code", repeat)).append("</dd>\n");
    run.versions().forEach((name, version) -> html.append(Html.definition(name, version)));
    run.machine().forEach((name, text) -> html.append(Html.definition(name, text)));
    html.append("<dt>evidence</dt><dd>in the folder of this page: ")
        .append(files())
        .append("</dd>\n");
    html.append("</dl>\n</section>\n");
  }

  /** A link only to a web page, since the address comes from a file of users. */
  private static String incident(String address) {
    return address.matches("(?i)https?://\\S+")
        ? "<a href=\"%s\">%s</a>".formatted(Html.text(address), Html.text(address))
        : Html.text(address);
  }

  /** Links to the files of the folder, which work as long as the page stays there. */
  private String files() {
    return List.of(evidence.run().scenarioFile(), "events.jsonl", "run.json", "logs/").stream()
        .filter(name -> Files.exists(folder.path().resolve(Path.of(name))))
        .map(name ->
            "<a href=\"./%s\">%s</a>".formatted(Html.text(PageFrame.link(name)), Html.text(name)))
        .collect(Collectors.joining(", "));
  }
}
