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
  /** Without progress. */
  public static final Duration LIMIT = Duration.ofMinutes(5);

  private ArchiveCommand() {}

  /**
   * Throws {@code PortFailure.Refused} when the command fails.
   *
   * @param command {@code archive_command}; the server runs it in its data directory
   */
  public static void run(String command, Path directory, String segment) {
    run(command, directory, Path.of("pg_wal", segment), LIMIT);
  }

  /** As {@link #run(String, Path, String)}, for a file in any folder. */
  public static void run(String command, Path directory, Path segment, Duration idleLimit) {
    PostgresTool.work(inDirectory(directory, expand(command, segment)), Map.of())
        .idleLimit(idleLimit)
        .runOrFail();
  }

  /**
   * Runs {@code archive_command} or {@code restore_command}, whose failure may be the expected
   * answer, so that its output is not logged.
   */
  public static boolean succeeds(String command, Path directory, Path path, String name) {
    return PostgresTool.run(inDirectory(directory, expand(command, path, name)), Map.of(), LIMIT)
        .ok();
  }

  private static List<String> inDirectory(Path directory, String command) {
    return List.of("sh", "-c", "cd \"$0\" || exit 1\n" + command, directory.toString());
  }

  /** Replaces {@code %p}, {@code %f} and {@code %%} as PostgreSQL does. */
  static String expand(String command, Path segment) {
    return expand(command, segment, String.valueOf(segment.getFileName()));
  }

  private static String expand(String command, Path path, String name) {
    return Pattern.compile("%[pf%]")
        .matcher(command)
        .replaceAll(placeholder ->
            switch (placeholder.group()) {
              case "%p" -> Matcher.quoteReplacement(path.toString());
              case "%f" -> Matcher.quoteReplacement(name);
              default -> "%";
            });
  }
}
