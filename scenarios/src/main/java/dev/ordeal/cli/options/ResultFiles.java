package dev.ordeal.cli.options;

import dev.ordeal.cli.results.ResultWriter;
import dev.ordeal.cli.results.RunResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that write the results into files for other programs. */
public class ResultFiles {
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
      description = "Also writes the figures as OpenMetrics text, for Prometheus.")
  private @Nullable Path metrics;

  /** A line for each file that cannot be written. */
  public final List<String> problems() {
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

  /** Writes the files that were asked for. */
  public final void write(List<RunResult> results) {
    if (junitXml != null) {
      ResultWriter.writeJUnitXml(junitXml, results);
    }
    if (metrics != null) {
      ResultWriter.writeMetrics(metrics, results);
    }
  }
}
