package dev.ordeal.trials;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Names the folders of a command by time and purpose. */
public final class FolderName {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private FolderName() {}

  public static String of(Instant when, String what) {
    return TIME.format(when) + "-" + what;
  }
}
