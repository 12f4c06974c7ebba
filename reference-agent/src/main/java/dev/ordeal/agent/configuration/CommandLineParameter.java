package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A parameter that only the dynamic configuration sets, because all members must agree on it.
 *
 * @param fallback its value where none is configured, or an invalid one
 * @param accepted a description of the accepted values
 * @param reader converts a value for the server; empty where it is not accepted
 */
record CommandLineParameter(
    String name, String fallback, String accepted, Function<Object, Optional<String>> reader) {

  /** In the order in which they are passed to the server. */
  static final List<CommandLineParameter> ALL =
      List.of(
          new CommandLineParameter(
              "wal_level", "replica", "replica or logical", CommandLineParameter::walLevel),
          new CommandLineParameter(
              "hot_standby",
              "on",
              "on",
              value -> LenientValues.truth(value).filter(truth -> truth).map(LenientValues::text)),
          atLeast("max_connections", "100", 25),
          atLeast("max_wal_senders", "10", 3),
          atLeast("max_replication_slots", "10", 4),
          atLeast("max_worker_processes", "8", 2),
          atLeast("max_prepared_transactions", "0", 0),
          atLeast("max_locks_per_transaction", "64", 32),
          truth("track_commit_timestamp", "off"),
          truth("wal_log_hints", "on"));

  /** Parameters that only the agent sets. */
  static final Set<String> NEVER_SETTABLE = Set.of("listen_addresses", "port", "cluster_name");

  /** The two names of the setting for WAL that is kept for replicas. It goes into the file. */
  static final String WAL_KEEP_SIZE = "wal_keep_size";

  static final String WAL_KEEP_SEGMENTS = "wal_keep_segments";
  static final String WAL_KEEP_SIZE_FALLBACK = "128MB";
  static final CommandLineParameter KEEP_SIZE =
      new CommandLineParameter(
          WAL_KEEP_SIZE, WAL_KEEP_SIZE_FALLBACK, "16MB or more", CommandLineParameter::walKeepSize);

  static final CommandLineParameter KEEP_SEGMENTS =
      new CommandLineParameter(
          WAL_KEEP_SEGMENTS,
          WAL_KEEP_SIZE_FALLBACK,
          "1 or more",
          CommandLineParameter::walKeepSegments);

  private static final long SEGMENT_MB = 16;

  /**
   * A description of the accepted values, if {@code name} is one of these parameters and rejects
   * {@code value}.
   */
  static Optional<String> expected(String name, Object value) {
    return Stream.concat(ALL.stream(), Stream.of(KEEP_SIZE, KEEP_SEGMENTS))
        .filter(each -> each.name().equalsIgnoreCase(name) && each.reader().apply(value).isEmpty())
        .map(CommandLineParameter::accepted)
        .findFirst();
  }

  static boolean isOne(String name) {
    return ALL.stream().anyMatch(parameter -> parameter.name().equalsIgnoreCase(name));
  }

  static boolean isNeverSettable(String name) {
    return NEVER_SETTABLE.contains(name.toLowerCase(Locale.ROOT));
  }

  static boolean isOnCommandLine(String name) {
    return isOne(name) || isNeverSettable(name);
  }

  /** Whether its value in the local file or environment is ignored. */
  static boolean isOnlyDynamic(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return isOnCommandLine(lower) || lower.equals(WAL_KEEP_SIZE) || lower.equals(WAL_KEEP_SEGMENTS);
  }

  /** {@code wal_keep_size} of 16 MB or more, as written; in MB without a unit. */
  static Optional<String> walKeepSize(Object value) {
    return LenientValues.whole(value, "MB")
        .filter(size -> size >= SEGMENT_MB)
        .map(size ->
            Character.isLetter(last(value)) ? LenientValues.text(value).strip() : size + "MB");
  }

  /** {@code wal_keep_segments} of 1 or more, as a size. */
  static Optional<String> walKeepSegments(Object value) {
    return LenientValues.whole(value, "")
        .filter(segments -> segments >= 1 && segments < 1_000_000)
        .map(segments -> segments * SEGMENT_MB + "MB");
  }

  private static char last(Object value) {
    String text = LenientValues.text(value).strip();
    return text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
  }

  private static Optional<String> walLevel(Object value) {
    return switch (LenientValues.text(value).strip().toLowerCase(Locale.ROOT)) {
      case "hot_standby", "replica" -> Optional.of("replica");
      case "logical" -> Optional.of("logical");
      default -> Optional.empty();
    };
  }

  private static CommandLineParameter atLeast(String name, String fallback, long least) {
    return new CommandLineParameter(
        name,
        fallback,
        least + " or more",
        value ->
            LenientValues.whole(value, "")
                .filter(number -> number >= least && number <= Integer.MAX_VALUE)
                .map(String::valueOf));
  }

  private static CommandLineParameter truth(String name, String fallback) {
    return new CommandLineParameter(
        name, fallback, "on or off", value -> LenientValues.truth(value).map(LenientValues::text));
  }
}
