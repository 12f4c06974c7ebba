package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The key {@code ballot}: standbys suspect that the leader has failed. While it exists no standby
 * connects to a server, so one that has voted confirms no further commit. Any member may delete it.
 *
 * @param votes the keys {@code votes/<name>} that were written after it, by name
 * @param revision of the key
 * @param seen when this agent first saw that revision, by its watch or a read
 */
public record Ballot(SortedMap<String, Vote> votes, long revision, Moment seen) {
  public static final String KEY = "ballot";

  /**
   * The end of a standby's WAL after its WAL receiver has stopped.
   *
   * @param priority as {@code failover_priority}; 0 if it cannot lead
   */
  public record Vote(int timeline, Lsn position, long priority) {}

  public Ballot {
    votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
  }
}
