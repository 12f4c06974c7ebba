package dev.ordeal.allure;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.pages.Markup;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.world.AtomicFile;
import io.qameta.allure.AllureLifecycle;
import io.qameta.allure.FileSystemResultsWriter;
import io.qameta.allure.model.Label;
import io.qameta.allure.model.Link;
import io.qameta.allure.model.Status;
import io.qameta.allure.model.StatusDetails;
import io.qameta.allure.model.TestResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Writes an Allure result for a finished run, from its folder and its verdicts. */
public final class AllureWriter {
  private AllureWriter() {}

  /**
   * Writes the result and its attachments into {@code results}. The result passes if every promise
   * held. It fails if a promise was broken, or held although it was expected to break, and is
   * broken if the run was aborted or inconclusive. If a promise was broken as expected, the result
   * is skipped, which is how Allure shows expected failures: not green, but no build fails because
   * of it.
   *
   * <p>Runs of one scenario file and seed under one agent, timing, store and environment share
   * their history. Each run folder is a result of its own; writing it again replaces the earlier
   * result.
   *
   * @param promises the checks that gave the verdicts, for the limits that they promise
   * @param repeat the command that repeats the run
   * @param facts a violation among them makes a result that would pass skipped
   * @throws UncheckedIOException when the folder cannot be read or the results cannot be written
   */
  public static void write(
      Path runFolder,
      Evidence evidence,
      List<Check> promises,
      List<Verdict> verdicts,
      Expected expected,
      String repeat,
      Path results,
      RunSafety facts) {
    write(
        runFolder,
        evidence,
        promises,
        verdicts,
        expected,
        repeat,
        results,
        facts,
        Optional.empty());
  }

  /**
   * The same for a run that was judged again, whose stored page may have other verdicts.
   *
   * @param page gives the page to attach instead
   */
  public static synchronized void write(
      Path runFolder,
      Evidence evidence,
      List<Check> promises,
      List<Verdict> verdicts,
      Expected expected,
      String repeat,
      Path results,
      RunSafety facts,
      Optional<Supplier<String>> page) {
    List<SafetyFinding> safety = RunSafety.headlines(List.of(facts));
    Figure writesOut = OutageFigures.length(verdicts, facts);
    try {
      ResultsFolder.prepare(results);
      var lifecycle = new AllureLifecycle(new FileSystemResultsWriter(results));
      var folder = new RunFolder(runFolder);
      RunClock clock = RunClock.of(evidence, folder);
      Path scenario = runFolder.resolve(evidence.run().scenarioFile());
      var description =
          new ResultDescription(
              evidence,
              verdicts,
              expected,
              Files.isRegularFile(scenario) ? Files.readString(scenario) : "",
              repeat,
              safety);
      TestResult result = result(evidence, verdicts, expected, clock, safety, writesOut);
      TestIdentity.of(evidence.run(), folder, results).applyTo(result);
      result.setDescription(description.text()).setDescriptionHtml(description.html());
      lifecycle.scheduleTestCase(result);
      lifecycle.startTestCase(result.getUuid());
      var attachments = new Attachments(lifecycle, folder);
      if (result.getStatus() != Status.PASSED) {
        attachments.addPage(page.map(Supplier::get));
      }
      attachments.add(evidence, promises, verdicts, writesOut, repeat);
      lifecycle.stopTestCase(result.getUuid());
      lifecycle.updateTestCase(
          result.getUuid(),
          test -> test.setStart(clock.millis(0)).setStop(clock.millis(clock.endNs())));
      lifecycle.writeTestCase(result.getUuid());
      if (writesOut.hasValue()) {
        AtomicFile.save(
            results.resolve(result.getUuid() + "-perf.json"),
            OutageTrend.json(result.getUuid(), evidence.run(), writesOut, clock));
      }
    } catch (IOException error) {
      throw new UncheckedIOException("could not write the Allure results to " + results, error);
    }
  }

  private static TestResult result(
      Evidence evidence,
      List<Verdict> verdicts,
      Expected expected,
      RunClock clock,
      List<SafetyFinding> safety,
      Figure writesOut) {
    RunDescription run = evidence.run();
    Optional<String> expectedTag =
        AllureText.abortReason(evidence).isPresent()
            ? Optional.empty()
            : AllureText.expectedTag(verdicts, expected);
    AllureSteps steps = new AllureSteps(evidence, verdicts, expected, clock);
    TestResult result =
        new TestResult()
            .setName(
                Markup.readable(AllureText.name(evidence, verdicts, expected, safety, writesOut)))
            .setStatus(status(evidence, verdicts, steps))
            .setSteps(steps.all());
    boolean isExpected = result.getStatus() == Status.SKIPPED;
    String message =
        isExpected
            ? AllureText.expectations(verdicts, expected)
            : AllureText.surprises(evidence, verdicts, expected);
    List<SafetyFinding> caveats = SafetyFinding.caveats(safety);
    if (result.getStatus() == Status.PASSED && !caveats.isEmpty()) {
      result.setStatus(Status.SKIPPED);
      message = caveats.stream().map(SafetyFinding::line).collect(Collectors.joining("\n"));
    }
    if (!message.isEmpty()) {
      result.setStatusDetails(
          new StatusDetails().setMessage(Markup.readable(message)).setKnown(isExpected));
    }
    safety.forEach(each ->
        result
            .getParameters()
            .add(
                AllureSteps.parameter(each.name(), Markup.readable(each.text()))
                    .setExcluded(true)));
    result.getParameters().add(AllureSteps.parameter("seed", Long.toString(run.seed())));
    result.getParameters().addAll(steps.figures());
    result
        .getLabels()
        .addAll(
            List.of(
                label("framework", "ordeal"),
                label("parentSuite", AllureText.group(run)),
                label("suite", run.environment()),
                label("tag", run.world())));
    expectedTag.ifPresent(tag -> result.getLabels().add(label("tag", tag)));
    incident(run).ifPresent(link -> result.setLinks(List.of(link)));
    return result;
  }

  /** The worst status: FAILED, then BROKEN, SKIPPED, PASSED. */
  private static Status status(Evidence evidence, List<Verdict> verdicts, AllureSteps steps) {
    List<Status> found = verdicts.stream().map(steps::status).toList();
    if (found.contains(Status.FAILED)) {
      return Status.FAILED;
    }
    boolean conclusive = !verdicts.isEmpty() && AllureText.abortReason(evidence).isEmpty();
    if (!conclusive || found.contains(Status.BROKEN)) {
      return Status.BROKEN;
    }
    return found.contains(Status.SKIPPED) ? Status.SKIPPED : Status.PASSED;
  }

  private static Optional<Link> incident(RunDescription run) {
    return run.incident().isEmpty()
        ? Optional.empty()
        : Optional.of(new Link().setName("incident").setType("issue").setUrl(run.incident()));
  }

  private static Label label(String name, String value) {
    return new Label().setName(name).setValue(value);
  }
}
