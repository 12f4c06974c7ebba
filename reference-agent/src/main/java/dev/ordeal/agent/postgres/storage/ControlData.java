package dev.ordeal.agent.postgres.storage;

import dev.ordeal.names.Lsn;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The output of {@code pg_controldata}.
 *
 * @param state {@code Database cluster state}
 * @param checkpoint where the latest checkpoint record begins
 * @param minimumRecoveryEnd minimum position that a replica had replayed
 * @param lines all values by label
 */
public record ControlData(
    String state,
    String systemIdentifier,
    int timeline,
    Lsn checkpoint,
    Optional<Lsn> minimumRecoveryEnd,
    Optional<Integer> minimumRecoveryTimeline,
    Map<String, String> lines) {

  /** Parses the tool's output; empty if it is invalid. */
  static Optional<ControlData> parse(String output) {
    Map<String, String> fields = new HashMap<>();
    output
        .lines()
        .forEach(line -> {
          int colon = line.indexOf(':');
          if (colon > 0) {
            fields.put(line.substring(0, colon).strip(), line.substring(colon + 1).strip());
          }
        });
    String state = fields.get("Database cluster state");
    String identifier = fields.get("Database system identifier");
    String checkpoint = fields.get("Latest checkpoint location");
    String timeline = fields.get("Latest checkpoint's TimeLineID");
    if (state == null || identifier == null || checkpoint == null || timeline == null) {
      return Optional.empty();
    }
    return Optional.of(
        new ControlData(
            state,
            identifier,
            Integer.parseInt(timeline),
            Lsn.parse(checkpoint),
            Optional.ofNullable(fields.get("Minimum recovery ending location"))
                .map(Lsn::parse)
                .filter(lsn -> lsn.bytes() != 0),
            Optional.ofNullable(fields.get("Min recovery ending loc's timeline"))
                .map(Integer::valueOf)
                .filter(each -> each > 0),
            fields));
  }

  /** Whether a primary was shut down cleanly. */
  public boolean isShutDown() {
    return state.equals("shut down");
  }

  /** Whether the server was shut down cleanly, in either role. */
  public boolean isCleanlyStopped() {
    return isShutDown() || state.equals("shut down in recovery");
  }

  /** Whether a primary had ended its recovery when the file was last written. */
  public boolean isInProduction() {
    return state.equals("in production");
  }

  /** Whether it last ran as a replica. */
  public boolean wasReplica() {
    return state.equals("shut down in recovery") || state.equals("in archive recovery");
  }

  /** Name of the WAL segment in which the last checkpoint record begins. */
  public String checkpointSegment() {
    return WalSegmentName.of(timeline, checkpoint, walSizes().segment());
  }

  public WalRecords.Sizes walSizes() {
    return new WalRecords.Sizes(
        Long.parseLong(lines.getOrDefault("Bytes per WAL segment", "16777216")),
        Integer.parseInt(lines.getOrDefault("WAL block size", "8192")));
  }

  /** The minimum known WAL position: replayed on a replica, else the last checkpoint. */
  public Lsn position() {
    return minimumRecoveryEnd.filter(end -> end.compareTo(checkpoint) > 0).orElse(checkpoint);
  }

  /** The newest timeline in the data. */
  public int latestTimeline() {
    return Math.max(timeline, minimumRecoveryTimeline.orElse(0));
  }
}
