package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.postgres.process.PostgresTool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Archives one WAL segment with {@code archive_command}, as the server does. */
public final class ArchiveCommand {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private ArchiveCommand() {}

  /**
   * Throws {@code PortFailure.Refused} when the command fails.
   *
   * @param command {@code archive_command}; the server runs it in its data directory
   */
  public static void run(String command, Path directory, String segment) {
    String inDirectory = "cd \"$0\" || exit 1\n" + expand(command, segment);
    PostgresTool.work(List.of("sh", "-c", inDirectory, directory.toString()), Map.of())
        .idleLimit(LIMIT)
        .runOrFail();
  }

  /** Replaces {@code %p}, {@code %f} and {@code %%} as PostgreSQL does. */
  static String expand(String command, String segment) {
    return Pattern.compile("%[pf%]")
        .matcher(command)
        .replaceAll(placeholder ->
            switch (placeholder.group()) {
              case "%p" -> Matcher.quoteReplacement("pg_wal/" + segment);
              case "%f" -> Matcher.quoteReplacement(segment);
              default -> "%";
            });
  }
}
