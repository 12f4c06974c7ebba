package dev.ordeal.cli.commands;

import dev.ordeal.benchmarks.Benchmarks;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.containers.measures.LoggedTimes;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.SimulationDelays;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures in containers the delays that the simulation uses. */
@Command(
    name = "calibrate",
    mixinStandardHelpOptions = true,
    description = {
      "Measures in containers the delays that the simulation imitates.",
      "`ordeal trials` and `ordeal compare` use the written file with --delays FILE. Otherwise the"
          + " simulation uses the delays that Ordeal ships."
    })
public final class CalibrateCommand implements Callable<Integer> {
  @Option(
      names = "--into",
      paramLabel = "FILE",
      description = "File for the delays (default: ${DEFAULT-VALUE}).")
  private Path into = Path.of("runs", "delays.json");

  @Option(
      names = "--from",
      paramLabel = "RUNS",
      description = {
        "Instead of measuring, updates the delays of servers and agents in FILE from the logs of"
            + " the runs in this folder."
      })
  private @Nullable Path from;

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    DelaysFile measured;
    try {
      checkInto();
      measured = from == null ? measure(out) : readLogs(from);
    } catch (IllegalArgumentException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return ExitCode.BAD_INPUT.number();
    }
    print(Delays.shipped(), measured.microseconds(), out);
    write(measured.json());
    out.println("written: " + into);
    return ExitCode.HELD.number();
  }

  /** Checks the output path first, since measuring takes minutes. */
  private void checkInto() {
    if (Files.isDirectory(into)) {
      throw new IllegalArgumentException("--into: " + into + " is a folder; expected a file");
    }
    Optional<String> problem = OutputFolder.problem("--into", into.resolveSibling("."));
    if (problem.isPresent()) {
      throw new IllegalArgumentException(problem.get());
    }
  }

  private DelaysFile measure(PrintWriter out) {
    try (Benchmarks benchmarks = Benchmarks.open(out)) {
      return benchmarks.delays(Delays.shipped(), into.resolveSibling(into.getFileName() + ".logs"));
    }
  }

  private DelaysFile readLogs(Path runs) {
    if (!Files.isDirectory(runs)) {
      throw new IllegalArgumentException("--from: " + runs + ": there is no such folder");
    }
    SortedMap<String, List<Long>> times = LoggedTimes.below(runs);
    if (times.isEmpty()) {
      throw new IllegalArgumentException(
          "--from: "
              + runs
              + ": there is no PostgreSQL log below it; expected run folders of containers");
    }
    DelaysFile before =
        (Files.exists(into) ? SimulationDelays.of(into) : SimulationDelays.shipped()).delays();
    return before.with(times, RealWorld.of(Seeds.random()).wallClock());
  }

  private static void print(Delays before, Delays measured, PrintWriter out) {
    out.printf(
        "%-15s %9s %9s %9s   %9s%n", "milliseconds", "minimum", "median", "maximum", "shipped");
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

  private void write(String text) {
    try {
      Files.createDirectories(into.toAbsolutePath().getParent());
      Files.writeString(into, text);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + into, e);
    }
  }
}
