package dev.ordeal.cli.results;

import dev.ordeal.allure.AllureWriter;
import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.AssessmentFiles;
import dev.ordeal.assess.AssessmentText;
import dev.ordeal.assess.failures.CommitMode;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.RunReading;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.DrillRecord;
import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.Promise;
import dev.ordeal.certificate.SignedCertificate;
import dev.ordeal.certificate.SignedDrillRecord;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certificate.Tested;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Verdict;
import dev.ordeal.cli.output.AssessmentPrinter;
import dev.ordeal.cli.output.ComparisonPrinter;
import dev.ordeal.cli.output.RunsPrinter;
import dev.ordeal.cli.output.SoakPrinter;
import dev.ordeal.cli.output.TrialLines;
import dev.ordeal.cli.output.TrialsPrinter;
import dev.ordeal.cli.output.VerdictPrinter;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import dev.ordeal.trials.SoakRound;
import dev.ordeal.trials.StoredPage;
import dev.ordeal.trials.StoredVerdict;
import dev.ordeal.trials.TrialsOverview;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import picocli.CommandLine.Help.Ansi;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Renders a run in every view. */
record RunViews(DrawnRun run) {
  private static String printed(Consumer<PrintWriter> printer) {
    var text = new StringWriter();
    printer.accept(new PrintWriter(text));
    return text.toString();
  }

  /** What a reader sees of a page. */
  private static String visible(String html) {
    return html.replaceAll("(?s)<(script|style).*?</\\1>", "")
        .replaceAll("<[^>]*>", " ")
        .replaceAll("\\s+", " ");
  }

  String terminal() {
    return printed(out ->
        new VerdictPrinter(out, Ansi.OFF).print(run.judgement(), run.evidence(), run.safety()));
  }

  String trialLine() {
    return printed(out -> new TrialLines(out, 1).printEnd(run.trial()));
  }

  String runs() {
    return printed(out -> new RunsPrinter(out).print(List.of(run.trial()), 0, run.folder()));
  }

  String trials() {
    return printed(out -> new TrialsPrinter(out).print(List.of(run.trial())));
  }

  String comparison() {
    return printed(out -> new ComparisonPrinter(out).print(List.of(run.trial())));
  }

  String soak() {
    var round =
        new SoakRound(
            1,
            run.file(),
            run.folder(),
            7,
            run.judgement(),
            run.safety(),
            Duration.ZERO,
            List.of());
    return printed(out -> new SoakPrinter(out).print(List.of(round)));
  }

  JsonNode json() {
    return JsonMapper.shared()
        .readTree(VerdictJson.of(run.result(), run.judgement(), run.evidence().run()));
  }

  /** The content of {@code verdict.json}. */
  JsonNode storedVerdict() {
    var folder = new RunFolder(run.folder());
    folder.seal();
    StoredVerdict.write(folder, run.judgement(), run.evidence());
    return JsonMapper.shared().readTree(run.folder().resolve(RunFolder.VERDICT));
  }

  String junit() {
    return JUnitXml.of(List.of(run.result()), List.of(), Optional.empty());
  }

  String metrics() {
    return OpenMetrics.of(List.of(run.result()), Optional.empty());
  }

  String page() throws IOException {
    return visible(
        Files.readString(
            StoredPage.write(
                new RunFolder(run.folder()), run.scenario(), run.evidence(), run.judgement())));
  }

  String trialsPage() throws IOException {
    return visible(
        Files.readString(
            TrialsOverview.write(List.of(run.trial()), List.of(), run.folder().resolve("trials"))));
  }

  /** The folder of the results. */
  Path allure() {
    Path results = run.folder().resolve("allure");
    AllureWriter.write(
        run.folder(),
        run.evidence(),
        run.scenario().promises(),
        run.judgement().verdicts(),
        run.judgement().expected(),
        "",
        results,
        run.safety());
    return results;
  }

  /** Its terminal text, Markdown and page. */
  List<String> assessment() throws IOException {
    var objective = new RecoveryObjective(Optional.empty(), Optional.empty());
    FailureResult result =
        new RunReading(run.evidence(), run.judgement(), objective)
            .result(
                StandardFailure.POWER_LOSS,
                "run",
                Timings.of(run.scenario().plan()),
                CommitMode.ASYNCHRONOUS);
    Path folder = Files.createDirectories(run.folder().resolve("assessment"));
    AssessmentFiles.write(
        new Assessment(
            1,
            "",
            "",
            true,
            new Assessment.Tested("", List.of(), List.of()),
            objective,
            1,
            List.of(result),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        List.of(),
        folder);
    var stored = new AssessmentText(Assessment.read(folder), List.of());
    return List.of(
        printed(out -> new AssessmentPrinter(out).print(stored, folder)),
        Files.readString(folder.resolve(AssessmentFiles.MARKDOWN)),
        visible(Files.readString(folder.resolve(AssessmentFiles.PAGE))));
  }

  String drillRecord(SigningKey key) {
    var entry =
        DrillRecord.Entry.of(
            run.folder(), new RunFolder(run.folder()), run.evidence(), run.judgement().verdicts());
    return visible(
        SignedDrillRecord.page(DrillRecord.of("shop", true, Map.of(), List.of(entry)), key));
  }

  /** Of this run as the only trial. */
  String certificate(SigningKey key) {
    SortedMap<String, Found> found = new TreeMap<>();
    List<Certification.InEveryTrial> promises = new ArrayList<>();
    for (Verdict verdict : run.judgement().verdicts().stream().skip(1).toList()) {
      found.put(verdict.promise(), Found.of(verdict));
      String unit = verdict.figures().stream().map(Figure::unit).findFirst().orElse("1");
      promises.add(
          new Certification.InEveryTrial(
              new Promise("it", verdict.promise(), "", verdict.bound(), unit),
              1,
              0,
              0,
              Certification.Result.NOT_SHOWN,
              Optional.empty()));
    }
    var trial =
        new TrialRecord(
            "it",
            7,
            0,
            run.judgement().outcome(),
            true,
            found,
            "",
            Optional.empty(),
            Optional.of(Safety.of(run.evidence())));
    var tested =
        new Tested(
            "simulated",
            "reference",
            new TreeMap<>(),
            new TreeMap<>(),
            List.of(TestedFile.of(FileKind.SCENARIO, "it.yaml", run.scenario().text())));
    var certification =
        new Certification(
            Certification.SCHEMA,
            "it",
            Instant.EPOCH,
            Instant.EPOCH,
            Instant.EPOCH,
            List.of(),
            promises,
            List.of(trial),
            tested,
            new TreeMap<>(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    return visible(SignedCertificate.of(certification, key).page());
  }
}
