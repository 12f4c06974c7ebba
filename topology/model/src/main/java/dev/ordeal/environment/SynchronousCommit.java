package dev.ordeal.environment;

import java.util.Locale;
import java.util.Map;

/** What a commit waits for under PostgreSQL's {@code synchronous_commit}. */
public enum SynchronousCommit {
  OFF,
  LOCAL,
  /** {@code on}, {@code remote_write} or {@code remote_apply}. */
  REMOTE;

  /** The setting among the {@code parameters} of a server; its default is {@code on}. */
  public static SynchronousCommit in(Map<String, String> parameters) {
    return of(parameters.getOrDefault("synchronous_commit", "on"));
  }

  /** Reads a value in any spelling that PostgreSQL accepts, with or without quotes. */
  public static SynchronousCommit of(String value) {
    return switch (value.replace("'", "").toLowerCase(Locale.ROOT)) {
      case "off", "false", "no", "0" -> OFF;
      case "local" -> LOCAL;
      default -> REMOTE;
    };
  }

  public boolean waitsForStandbys() {
    return this == REMOTE;
  }
}
