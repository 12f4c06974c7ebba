package dev.ordeal.cli.commands;

import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.live.existing.ObservedTables;
import dev.ordeal.live.kubernetes.ClusterAddress;
import dev.ordeal.live.kubernetes.PodObservation;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Replays the recorded undos of a drill or an observation that could not finish. */
@Command(
    name = "undo",
    description =
        "Ends the faults and removes the tables that a drill or an observation from this machine"
            + " has left.")
public final class UndoCommand extends Subcommand {
  @Parameters(
      paramLabel = "FILE|URL",
      description =
          "The environment file of the drill, or the URL or Kubernetes cluster that was observed.")
  private String target = "";

  @Override
  ExitCode run() throws IOException {
    if (ClusterAddress.isMeant(target)) {
      Optional<Drill> observations = PodObservation.recorded(ClusterAddress.parse(target));
      if (observations.isEmpty()) {
        throw invalidInput(
            TerminalText.line(target)
                + ": no observation of it is recorded for this user; for a drill, name its"
                + " environment file");
      }
      return undo(observations.get());
    }
    return target.matches("(?s).*(://|=).*") && !Files.exists(Path.of(target))
        ? report(undoObservations())
        : undoDrill(Path.of(target));
  }

  private ExitCode report(boolean isDone) {
    out()
        .println(
            isDone
                ? "Nothing is left."
                : "Run this command again when the cluster can be reached.");
    return isDone ? ExitCode.HELD : ExitCode.COULD_NOT_RUN;
  }

  private ExitCode undoDrill(Path file) throws IOException {
    DrillTarget cluster = DrillTarget.read(file);
    if (!cluster.wasDrilled()) {
      print(
          "No drill of `%s` is recorded for this user on this machine, so it is unknown what is left; run this command where the drill ran."
              .formatted(cluster.name()));
      return ExitCode.INCONCLUSIVE;
    }
    return undo(cluster.lock());
  }

  private ExitCode undo(Drill drill) throws IOException {
    try (drill) {
      drill.undoAll(this::print);
      drill.outputOfFailures().forEach(this::print);
      return report(drill.left().isEmpty());
    }
  }

  private boolean undoObservations() throws IOException {
    DatabaseUrl url;
    try {
      url = DatabaseUrl.parse(target).with(System.getenv());
    } catch (IllegalArgumentException e) {
      throw invalidInput("URL: " + e.getMessage() + "; give the URL that was observed");
    }
    return ObservedTables.undoAll(url, this::print);
  }

  private void print(String line) {
    out().println(TerminalText.line(line));
  }
}
