package dev.ordeal.cli.commands;

import dev.ordeal.allure.AllureWriter;
import dev.ordeal.allure.ReportConfiguration;
import dev.ordeal.allure.ReportPage;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.Folders;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.trials.StoredPage;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes an Allure report of stored runs and of the results of tests. */
@Command(
    name = "report",
    description = {
      "Generates an Allure report as one HTML file, with trends from earlier reports.",
      "Requires Allure 3, or npm to download it."
    })
public final class ReportCommand extends Subcommand {
  private static final Path RESULTS_OF_TESTS = Path.of("target", "allure-results");

  @Parameters(
      arity = "0..*",
      paramLabel = "FOLDER",
      description = {
        "Run folders, their parent folders, or folders with Allure results (default:"
            + " target/allure-results, which `mvn verify` writes)."
      })
  private List<Path> folders = List.of(RESULTS_OF_TESTS);

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "Report file to write (default: ${DEFAULT-VALUE}).")
  private Path output = Path.of("allure-report.html");

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = {
        "History file to which each report adds its results (default: ${DEFAULT-VALUE}). Keep it"
            + " between builds."
      })
  private Path history = Path.of("allure-history.jsonl");

  @Override
  ExitCode run() throws IOException {
    List<Path> runs = new ArrayList<>();
    List<Path> results = new ArrayList<>();
    for (Path folder : folders) {
      if (holdsResults(folder)) {
        results.add(folder);
      } else {
        List<Path> found = runsIn(folder);
        runs.addAll(found);
        if (found.isEmpty()) {
          errors.add(
              folder
                  + ":1:1: no runs or Allure results found; specify a run folder, or run `mvn"
                  + " verify` first");
        }
      }
    }
    ResultFiles.problem("--output", output).ifPresent(errors::add);
    ResultFiles.problem("--history", history).ifPresent(errors::add);
    requireValidInput();
    Optional<AllureTool> allure = AllureTool.find();
    if (allure.isEmpty()) {
      err()
          .println(
              "ordeal: could not find Allure 3 or npx; install Allure with `npm install --global "
                  + AllureTool.PACKAGE
                  + "`");
      return ExitCode.COULD_NOT_RUN;
    }
    Path work = Files.createTempDirectory("ordeal-report-");
    try {
      Path ofRuns = work.resolve("results");
      for (Path run : runs) {
        write(run, ofRuns, errors);
      }
      if (!runs.isEmpty()) {
        results.add(ofRuns);
      }
      requireValidInput();
      generate(allure.get(), results, work);
    } finally {
      Folders.remove(work);
    }
    out().println("Report: " + output);
    return ExitCode.HELD;
  }

  private void generate(AllureTool allure, List<Path> results, Path work) throws IOException {
    Path configuration = work.resolve(ReportConfiguration.FILE);
    AtomicFile.save(configuration, ReportConfiguration.text(history.toAbsolutePath()));
    err().println(allure.progress());
    err().flush();
    Path page = allure.generate(results, configuration, work);
    AtomicFile.save(page, ReportPage.adjusted(Files.readString(page)));
    Path target = output.toAbsolutePath();
    Files.createDirectories(target.getParent());
    Files.move(page, target, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Judges the run again and writes its result. */
  static void write(Path run, Path results, List<String> errors) throws IOException {
    JudgedRun.of(run, Optional.empty(), errors)
        .ifPresent(judged ->
            AllureWriter.write(
                run,
                judged.evidence(),
                judged.scenario().promises(),
                judged.judgement().verdicts(),
                judged.judgement().expected(),
                RepeatCommand.of(judged.evidence().run(), run),
                results,
                judged.safety(),
                Optional.of(() -> page(judged))));
  }

  private static String page(JudgedRun run) {
    return StoredPage.html(
        new RunFolder(run.folder()),
        run.scenario(),
        run.evidence(),
        run.judgement(),
        StoredPage.details(run.scenario(), run.safety()));
  }

  private static boolean holdsResults(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (var files = Files.list(folder)) {
      return files.anyMatch(file -> file.toString().endsWith("-result.json"));
    }
  }

  /** The run folders below {@code folder}, or itself. */
  static List<Path> runsIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (var files = Files.walk(folder, 3)) {
      return files
          .filter(Files::isDirectory)
          .filter(each -> Files.isRegularFile(new RunFolder(each).description()))
          .sorted()
          .toList();
    }
  }
}
