package dev.ordeal.agent.postgres.configuration;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets crash recovery and pg_rewind flush the data directory by one {@code syncfs} for each file
 * system instead of one {@code fsync} for each file. That is equally durable if the kernel reports
 * its errors, as Linux does since 5.8.
 */
final class FileSystemSync {
  private static final boolean IS_SAFE = reportsErrors(System.getProperty("os.version", ""));

  private FileSystemSync() {}

  static boolean reportsErrors(String linux) {
    Matcher version = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})").matcher(linux);
    return version.lookingAt()
        && Integer.parseInt(version.group(1)) * 10_000 + Integer.parseInt(version.group(2))
            >= 50_008;
  }

  /**
   * Lines for the beginning of {@code postgresql.conf}, so that a configured value overrides them.
   * Not for a primary: a long {@code syncfs} shows no progress, and its start would count as
   * stalled.
   */
  static String ofStandby(int majorVersion) {
    return IS_SAFE && majorVersion >= 14 ? "recovery_init_sync_method = 'syncfs'\n" : "";
  }

  static List<String> forRewind(int majorVersion) {
    return IS_SAFE && majorVersion >= 17 ? List.of("--sync-method=syncfs") : List.of();
  }
}
