package dev.ordeal.cli.commands;

import dev.ordeal.live.existing.Drill;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Replays the recorded undos of a drill that could not finish. */
@Command(
    name = "undo",
    description = "Ends the faults and removes the tables that a drill from this machine has left.")
public final class UndoCommand extends Subcommand {
  @Parameters(paramLabel = "FILE", description = "The environment file of the drill.")
  private Path file = Path.of("");

  @Override
  ExitCode run() throws IOException {
    try (var drill = new Drill(DrillSession.planIn(file), DrillSession.commandsIn(file))) {
      drill.undoAll(out()::println);
      boolean isDone = drill.left().isEmpty();
      out()
          .println(
              isDone
                  ? "Nothing is left."
                  : "Run this command again when the cluster can be reached.");
      return isDone ? ExitCode.HELD : ExitCode.COULD_NOT_RUN;
    }
  }
}
