package dev.ordeal.environment.running;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Probes the components directly, not through the links that faults affect. A component that does
 * not answer is a normal result, so no probe throws. Each waits at most for its limit.
 */
public interface Probes {
  ServerView server(NodeName node, Duration limit);

  /** Writes a row of its own to the server and returns the outcome. */
  CommitView commit(NodeName node, Duration limit);

  AgentView agent(NodeName node, Duration limit);

  ProxyView proxy(NodeName proxy, Duration limit);

  /** Whether the member has the virtual address; empty if that is unknown. */
  default Optional<Boolean> holdsAddress(NodeName member) {
    return Optional.empty();
  }

  /** Tries a write into the store through {@code member}. */
  Reach storeWrite(NodeName member, Duration limit);

  /** The current leader of the store; empty if no member names one within the limit. */
  Optional<NodeName> storeLeader(Duration limit);

  /**
   * The present leader key and every later change of it. Watches the store through all members, and
   * continues when one stops answering.
   */
  Mailbox<LeaderKey> watchLeaderKey();

  /** The leader and its standbys, from the store and the servers; for resolving targets. */
  ClusterView cluster(Duration limit);

  /** The rows of {@code writer} on {@code node}; empty if it does not answer. */
  Optional<Rows> rows(NodeName node, String writer, Duration limit);

  /**
   * Completes the current WAL segment of a primary, so that it is archived.
   *
   * @return false if that failed or is not supported
   */
  default boolean switchWal(NodeName primary, Duration limit) {
    return false;
  }

  /**
   * The names of the logical replication slots that the server has loaded; empty if it does not
   * answer.
   */
  Optional<List<String>> logicalSlots(NodeName node, Duration limit);

  /**
   * Gives up the connections to a member that has lost power. The kernel retransmits a query on
   * them at growing intervals, so a probe would notice the member's return only much later.
   */
  default void disconnect(NodeName member) {}

  /**
   * Whether {@code sensor} could probe {@code target} now without waiting. Only a simulated
   * environment can know.
   */
  default boolean answerAtOnce(Sensor sensor, NodeName target) {
    return false;
  }

  /**
   * Whether {@code sensor} gets usable answers from a healthy {@code target}. In a user's project
   * it may not, and then takes no samples.
   */
  default boolean canSee(Sensor sensor, NodeName target) {
    return true;
  }

  /** What {@link #watchLeaderKey} and {@link #cluster} take the leader from. */
  default LeaderSource leaderSource() {
    return LeaderSource.STORE;
  }

  /**
   * Role, timeline and WAL position; absent if the server did not answer.
   *
   * @param timeline also absent if a standby hides it from a user without privileges
   * @param lsn of a standby the replay position, or the receive position if replay is delayed on
   *     purpose
   * @param streaming whether it receives WAL and has caught up with its own replay position again:
   *     a standby requests a whole segment whenever it connects
   */
  record ServerView(
      Reach reach,
      Optional<Role> role,
      Optional<Integer> timeline,
      Optional<Lsn> lsn,
      boolean streaming,
      Optional<Event.RecoverySample.Work> recovery) {
    /** A view without any sign of recovery work. */
    public ServerView(
        Reach reach,
        Optional<Role> role,
        Optional<Integer> timeline,
        Optional<Lsn> lsn,
        boolean streaming) {
      this(reach, role, timeline, lsn, streaming, Optional.empty());
    }

    /** Whether both positions are known, and this one is not behind the other. */
    public boolean hasReached(ServerView other) {
      return lsn.flatMap(own -> other.lsn.filter(goal -> own.compareTo(goal) >= 0)).isPresent();
    }
  }

  record CommitView(CommitResult result, Optional<Integer> timeline) {}

  /** Status codes of {@code /primary} and {@code /replica}; the rest from the response bodies. */
  record AgentView(
      Reach reach,
      Optional<Integer> primaryStatus,
      Optional<Integer> replicaStatus,
      Optional<String> state,
      Optional<String> role,
      Optional<Integer> timeline,
      Optional<FastFailoverView> fastFailover,
      boolean failsafeActive) {
    /** A view without the fields of the bodies. */
    public AgentView(
        Reach reach, Optional<Integer> primaryStatus, Optional<Integer> replicaStatus) {
      this(
          reach,
          primaryStatus,
          replicaStatus,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false);
    }
  }

  /**
   * The state of fast failover while it is on.
   *
   * @param obstacle empty if it is available
   * @param timeout in seconds
   */
  record FastFailoverView(Optional<String> obstacle, Optional<Double> timeout) {
    /** Empty if the agent reports neither that it is available nor a reason. */
    public static Optional<FastFailoverView> of(
        boolean available, Optional<String> reason, Optional<Double> timeout) {
      return available || reason.isPresent()
          ? Optional.of(new FastFailoverView(reason, timeout))
          : Optional.empty();
    }
  }

  record ProxyView(Reach reach, List<ProxyLine> lines) {
    /** The nodes to which {@code backend} routes clients, sorted by name. */
    public SortedSet<NodeName> up(String backend) {
      return lines.stream()
          .filter(line -> line.backend().equals(backend) && line.up())
          .map(ProxyLine::node)
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  record ProxyLine(String backend, NodeName node, boolean up, int sessions, long totalSessions) {
    /** One line for each node of a backend, although several servers may lead to it. */
    public static List<ProxyLine> merged(List<ProxyLine> lines) {
      Map<NodeName, ProxyLine> ofNodes = new LinkedHashMap<>();
      lines.forEach(line -> ofNodes.merge(line.node, line, ProxyLine::plus));
      return List.copyOf(ofNodes.values());
    }

    private ProxyLine plus(ProxyLine other) {
      return new ProxyLine(
          backend,
          node,
          up || other.up,
          sessions + other.sessions,
          totalSessions + other.totalSessions);
    }
  }

  /**
   * @param creatorUnknown whether the key was overwritten before the watch saw it, so that another
   *     node may have held it first
   */
  record LeaderKey(Optional<NodeName> leader, long revision, boolean creatorUnknown) {
    public LeaderKey(Optional<NodeName> leader, long revision) {
      this(leader, revision, false);
    }
  }

  /**
   * @param answered whether the leader's server reported its standbys
   * @param streaming the standbys that stream the leader's current timeline, from the leader or
   *     from another of them, and have caught up with it once
   * @param unknown what the other components lack because an answer was missing or unreadable
   */
  record ClusterView(
      Optional<NodeName> leader,
      List<NodeName> synchronousStandbys,
      boolean answered,
      List<NodeName> streaming,
      Unknown unknown) {
    /** A view for which the store and all standbys answered. */
    public ClusterView(
        Optional<NodeName> leader,
        List<NodeName> synchronousStandbys,
        boolean answered,
        List<NodeName> streaming) {
      this(leader, synchronousStandbys, answered, streaming, new Unknown(false, false, List.of()));
    }

    /**
     * The missing parts of a view.
     *
     * @param leader the leader key was not read, so an empty leader does not mean that it is free
     * @param synchronousStandbys neither the key {@code sync} nor the leader named them
     * @param standbys those that may stream, but did not show it in time; if the leader is unknown
     *     because nodes have to report it, those that did not
     */
    public record Unknown(boolean leader, boolean synchronousStandbys, List<NodeName> standbys) {}
  }

  record Rows(List<Range> present, List<Long> twice, boolean inOrder) {}
}
