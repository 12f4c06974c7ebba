package dev.ordeal.evidence;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What decides whether a leader could be elected, read from the servers, the network and the store
 * rather than from the agents.
 *
 * @param primaries the nodes whose server runs as a primary
 * @param settings the last valid dynamic configuration
 * @param keys empty if the store has no leader
 */
public record ElectionFacts(
    List<String> primaries, Settings settings, Optional<Keys> keys, List<Node> nodes) {
  public ElectionFacts {
    primaries = List.copyOf(primaries);
    nodes = List.copyOf(nodes);
  }

  /** The settings that restrict an election; {@code maximumLag} is in bytes. */
  public record Settings(
      boolean paused,
      boolean standbyCluster,
      boolean synchronous,
      boolean strict,
      boolean checkTimeline,
      long maximumLag) {}

  /**
   * The values of keys in the store; one that is invalid counts as absent.
   *
   * @param syncLeader the leader in {@code sync}
   * @param quorum a commit may be missing on this many of {@code syncStandbys}
   * @param position the leader's last WAL position in {@code status}
   * @param failsafe the members in {@code failsafe}; none unless that mode is on
   */
  public record Keys(
      Optional<String> syncLeader,
      List<String> syncStandbys,
      int quorum,
      Optional<Long> position,
      List<String> failsafe) {
    public Keys {
      syncStandbys = List.copyOf(syncStandbys);
      failsafe = List.copyOf(failsafe);
    }
  }

  /**
   * One node, whether or not it runs.
   *
   * @param peers the nodes to whose agents no link has a fault
   * @param sources the nodes to whose servers no link has a fault
   * @param mayLead whether its tags allow a promotion
   */
  public record Node(
      String name,
      State state,
      List<String> peers,
      List<String> sources,
      boolean mayLead,
      Wal wal) {
    public Node {
      peers = List.copyOf(peers);
      sources = List.copyOf(sources);
    }
  }

  /** How a node can take part in an election. */
  public enum State {
    /** Its agent runs and reaches the store, it has data, and no fault affects it. */
    READY,
    /** Its agent is down, frozen or cut off from the store, or it has no data. */
    ABSENT,
    /** It takes part, but a fault may keep it from completing what it begins. */
    HINDERED
  }

  /**
   * The WAL on a node's disk.
   *
   * @param diverged whether it has records that are not in the history of the latest timeline
   * @param rows the highest number of each writer; read only while no primary runs
   */
  public record Wal(int timeline, long end, boolean diverged, SortedMap<String, Long> rows) {
    public Wal {
      rows = new TreeMap<>(rows);
    }
  }
}
