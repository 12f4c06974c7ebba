package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The end of one timeline, a line of the key {@code history}.
 *
 * @param timeline the timeline that ended
 * @param at WAL position of its end
 * @param reason as PostgreSQL writes it, for instance {@code no recovery target specified}
 * @param time in ISO 8601
 * @param newLeader the member that was promoted
 */
public record HistoryLine(
    int timeline, Lsn at, String reason, Optional<String> time, Optional<String> newLeader) {
  /** The line as in the key and in {@code GET /history}; the fields are identified by position. */
  public List<Object> fields() {
    List<Object> fields = new ArrayList<>(List.of(timeline, at.bytes(), reason));
    time.ifPresent(fields::add);
    newLeader.filter(_ -> time.isPresent()).ifPresent(fields::add);
    return fields;
  }
}
