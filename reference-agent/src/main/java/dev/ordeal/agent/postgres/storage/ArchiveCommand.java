package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.postgres.process.PostgresTool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Archives one WAL segment with {@code archive_command}, as the server does. */
public final class ArchiveCommand {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private ArchiveCommand() {}

  /**
   * Throws {@link PortFailure.Refused} when the command fails.
   *
   * @param command {@code archive_command}; the server runs it in its data directory
   */
  public static void run(String command, Path directory, String segment) {
    String inDirectory = "cd \"$0\" || exit 1\n" + expand(command, segment);
    PostgresTool.runOrFail(List.of("sh", "-c", inDirectory, directory.toString()), Map.of(), LIMIT);
  }

  /** Replaces {@code %p}, {@code %f} and {@code %%} as PostgreSQL does. */
  static String expand(String command, String segment) {
    var expanded = new StringBuilder();
    for (int i = 0; i < command.length(); i++) {
      char character = command.charAt(i);
      char next = i + 1 < command.length() ? command.charAt(i + 1) : ' ';
      if (character != '%' || "pf%".indexOf(next) < 0) {
        expanded.append(character);
        continue;
      }
      switch (next) {
        case 'p' -> expanded.append("pg_wal/").append(segment);
        case 'f' -> expanded.append(segment);
        default -> expanded.append('%');
      }
      i++;
    }
    return expanded.toString();
  }
}
