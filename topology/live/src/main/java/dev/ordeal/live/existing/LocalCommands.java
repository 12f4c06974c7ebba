package dev.ordeal.live.existing;

import dev.ordeal.world.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs the commands of one fault on this machine. Values reach them only as variables.
 *
 * @param file the environment file, in whose folder they run
 * @param limit of each command
 */
public record LocalCommands(Path file, Map<String, String> variables, Duration limit) {
  public static final String MEANS = "the environment's command";

  /** For {@code sh -c}. */
  public record Scripts(String run, String undo) {}

  /** The variables that all commands of a fault get. */
  public static Map<String, String> variables(UndoJournal.Entry entry, Duration deadline) {
    return new TreeMap<>(
        Map.of(
            "ORDEAL_ID",
            entry.id(),
            "ORDEAL_MEMBER",
            entry.member(),
            "ORDEAL_HOST",
            entry.host(),
            "ORDEAL_DEADLINE",
            "" + deadline.toSeconds()));
  }

  /**
   * Starts a process that runs {@code undo} at the deadline, even if Ordeal is killed.
   *
   * @param record exists until the fault has been undone
   */
  public void armTimer(String undo, Path record) throws IOException {
    run(
        TextFiles.resource(LocalCommands.class, "undo-timer.sh"),
        Map.of(
            "record",
            record.toAbsolutePath().toString(),
            "undo",
            undo,
            "limit",
            "" + limit.toSeconds()));
  }

  /**
   * @throws IOException with one line, if it fails or does not end in time
   */
  public void run(String script) throws IOException {
    run(script, Map.of());
  }

  private void run(String script, Map<String, String> more) throws IOException {
    var builder = new ProcessBuilder("sh", "-s").directory(file.resolveSibling("").toFile());
    builder.environment().putAll(variables);
    builder.environment().putAll(more);
    try (var shell = new Shell(builder)) {
      shell.run(script, limit);
    }
  }
}
