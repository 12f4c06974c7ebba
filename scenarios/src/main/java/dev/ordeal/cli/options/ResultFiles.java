package dev.ordeal.cli.options;

import dev.ordeal.cli.results.ResultWriter;
import dev.ordeal.cli.results.ReviewResult;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.SkippedScenario;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options that write the results into files for other programs. */
public final class ResultFiles {
  private static final String JUNIT_XML = "--junit-xml";
  private static final String METRICS = "--metrics";

  @Option(
      names = JUNIT_XML,
      paramLabel = "FILE",
      description = "Also writes the verdicts as JUnit XML, for Jenkins or GitLab.")
  private @Nullable Path junitXml;

  @Option(
      names = METRICS,
      paramLabel = "FILE",
      description = "Also writes the measurements as OpenMetrics text, for Prometheus.")
  private @Nullable Path metrics;

  @Option(
      names = "--json",
      description = "Prints the results as JSON. All other text goes to standard error.")
  private boolean json;

  public boolean hasFiles() {
    return junitXml != null || metrics != null;
  }

  public boolean isJson() {
    return json;
  }

  /** The stream for text that people read. */
  public PrintWriter textOut(CommandLine command) {
    return json ? command.getErr() : command.getOut();
  }

  /** A line for each file that cannot be written. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    problem(JUNIT_XML, junitXml).ifPresent(problems::add);
    problem(METRICS, metrics).ifPresent(problems::add);
    return problems;
  }

  /** Why {@code file} cannot be written; empty if it can, or there is none. */
  public static Optional<String> problem(String option, @Nullable Path file) {
    if (file == null) {
      return Optional.empty();
    }
    if (Files.isDirectory(file)) {
      return Optional.of(option + ": " + file + " is a folder; expected a file");
    }
    Path folder = file.toAbsolutePath().getParent();
    return folder == null || Files.exists(file) && !Files.isRegularFile(file)
        ? Optional.empty()
        : OutputFolder.problem(option, folder);
  }

  /** Writes the requested files. */
  public void write(List<RunResult> results, List<SkippedScenario> skipped) {
    write(results, skipped, Optional.empty());
  }

  /** The same with the review of an assessment. */
  public void write(
      List<RunResult> results, List<SkippedScenario> skipped, Optional<ReviewResult> review) {
    if (junitXml != null) {
      ResultWriter.writeJUnitXml(junitXml, results, skipped, review);
    }
    if (metrics != null) {
      ResultWriter.writeMetrics(metrics, results, review);
    }
  }

  /** Prints the results of {@code planned} trials as JSON if requested, and writes the files. */
  public void write(
      List<FinishedTrial> all, List<SkippedScenario> skipped, int planned, CommandLine command) {
    List<RunResult> results = all.stream().map(RunResult::of).toList();
    if (json) {
      command.getOut().println(TrialResults.json(results, skipped, planned));
    }
    write(results, skipped);
  }
}
