package dev.ordeal.cli.commands;

import dev.ordeal.calibration.LoggedTimes;
import dev.ordeal.calibration.TestBench;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TextFiles;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures in containers the delays that the simulation uses. */
@Command(
    name = "calibrate",
    description = {
      "Measures real delays in containers, for use in the simulation.",
      "Pass the resulting file to `trials`, `compare` or `certify` with --delays FILE. Otherwise"
          + " the simulation uses its built-in delays."
    })
public final class CalibrateCommand extends Subcommand {
  @Option(
      names = "--into",
      paramLabel = "FILE",
      description = "File for the delays (default: ${DEFAULT-VALUE}).")
  private Path into = Path.of("runs", "delays.json");

  @Option(
      names = "--from",
      paramLabel = "RUNS",
      description = {
        "Does not measure, but updates the server and agent delays in FILE from the logs of the"
            + " runs in this folder."
      })
  private @Nullable Path from;

  @Override
  ExitCode run() {
    PrintWriter out = out();
    // Checked first, since measuring takes minutes.
    ResultFiles.problem("--into", into).ifPresent(errors::add);
    requireValidInput();
    DelaysFile measured = from == null ? measure(out) : readLogs(from);
    print(Delays.shipped(), measured.microseconds(), out);
    TextFiles.save(into, measured.json());
    out.println("Delays written to " + into);
    return ExitCode.HELD;
  }

  private DelaysFile measure(PrintWriter out) {
    try (TestBench bench = TestBench.open(out)) {
      return bench.delays(Delays.shipped(), into.resolveSibling(into.getFileName() + ".logs"));
    }
  }

  private DelaysFile readLogs(Path runs) {
    if (!Files.isDirectory(runs)) {
      throw invalidInput("--from: " + runs + ": there is no such folder; check the path");
    }
    SortedMap<String, List<Long>> times = LoggedTimes.below(runs);
    if (times.isEmpty()) {
      throw invalidInput(
          "--from: "
              + runs
              + ": no PostgreSQL logs found; specify a folder with runs that used containers");
    }
    DelaysFile before =
        TrialOptions.readDelays("--into", Files.exists(into) ? into : null, errors).delays();
    requireValidInput();
    return before.with(times, RealWorld.of(Seeds.random()).wallClock());
  }

  private static void print(Delays before, Delays measured, PrintWriter out) {
    out.printf(
        "%-15s %9s %9s %9s   %9s%n", "milliseconds", "minimum", "median", "maximum", "built-in");
    measured
        .byName()
        .forEach((name, delay) -> {
          Delay previous = before.byName().get(name);
          out.printf(
              Locale.ROOT,
              "%-15s %9.3f %9.3f %9.3f   %9.3f%n",
              name,
              delay.microseconds().getFirst() / 1e3,
              delay.median() / 1e6,
              delay.microseconds().getLast() / 1e3,
              previous == null ? 0 : previous.median() / 1e6);
        });
  }
}
