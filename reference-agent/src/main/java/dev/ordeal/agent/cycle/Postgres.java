package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The agent's PostgreSQL server. The cycle calls methods marked as long in a job. All throw {@link
 * PortFailure}: refused if the operation had no effect, unavailable if it may have had one.
 */
public interface Postgres {
  /**
   * Inspects the server. Takes less than a second if the server answers; see {@link BoundedQuery}.
   */
  Server inspect();

  /**
   * If the last {@link #inspect} got no answer and repeated an earlier result: when the query for
   * that result began.
   */
  default Optional<Moment> repeatedInspection() {
    return Optional.empty();
  }

  /** What is wrong with the server, though it may answer in open sessions. Returns at once. */
  default Optional<Impairment> impairment() {
    return Optional.empty();
  }

  /** The server's values for the status body; empty if it does not answer. */
  Optional<ServerStatus> status();

  /** Applies new settings: writes files that differ and reloads a running server. */
  void configure(DynamicSettings settings);

  /**
   * Records the settings for all later writes and starts; returns at once.
   *
   * @return whether {@link #configure} has work left on a running server
   */
  default boolean want(DynamicSettings settings) {
    return false;
  }

  /** As {@link #configure}, but reloads a running server even if no file differs. */
  void reload(DynamicSettings settings);

  /** Saves the dynamic configuration in the data directory; false while there is none. */
  boolean keepConfiguration(Map<String, Object> configuration);

  /** The last saved dynamic configuration. */
  Optional<Map<String, Object>> keptConfiguration();

  /** Saves the record beside the data directory; blocks until it is on disk. */
  void saveRecord(ClusterRecord record);

  /** The last saved record; empty if there is none. */
  Optional<ClusterRecord> savedRecord();

  /** Parameters that wait for a restart: name → {@code old_value}, {@code new_value}. */
  Map<String, Map<String, String>> pendingRestart();

  /**
   * Whether replay is paused because a parameter is smaller than on the primary, which needs a
   * restart. As of the last {@link #inspect}.
   */
  boolean replayWaitsForRestart();

  /** Creates a new cluster; long. The server runs as a primary afterwards. */
  void bootstrap();

  /** Stops the server of a failed bootstrap and moves its data directory away. */
  void abandonBootstrap();

  /**
   * Replaces the data directory by a copy of {@code source}'s; long. The server is down afterwards.
   *
   * @param source without an address to use a method that needs no running member, such as a backup
   */
  void copyFrom(Member source);

  /** As {@link #copyFrom}, but by pg_basebackup, whatever methods are configured; long. */
  default void baseBackupFrom(Member source) {
    copyFrom(source);
  }

  /** Whether the disk and the layout of the data allow {@link #copyBeside}; may be long. */
  boolean canCopyBeside(boolean keepOld);

  /**
   * As {@link #baseBackupFrom}, but a failure or a crash leaves the old data as it was.
   *
   * @param keepOld whether it is set aside afterwards
   */
  void copyBeside(Member source, boolean keepOld);

  /** Refused if somebody has put files into the data directory since it was found without data. */
  default void requireNoData() {}

  /** Whether a replica can be created without a leader. */
  default boolean copiesWithoutLeader() {
    return false;
  }

  /**
   * Replaces the data directory by a copy of the remote primary's, with the methods of the standby
   * cluster; long. The server is down afterwards.
   */
  void copyFromRemote(StandbyCluster remote);

  /**
   * Starts as a primary; long: it ends when the server takes connections.
   *
   * @param mayLead checked immediately before the start, which is refused if this node may no
   *     longer lead: the agent may have been frozen while it prepared the start
   */
  void startAsPrimary(Duration limit, BooleanSupplier mayLead);

  /** Starts as a replica of {@code upstream}; long: it ends when the server takes connections. */
  void startAsReplica(Optional<Upstream> upstream, Duration limit);

  /**
   * How this node's WAL compares with that of {@code leader}, except for missing WAL, see {@link
   * #isLeftBehind}.
   *
   * @return empty when it could not be found out now
   */
  Optional<WalComparison> compareWal(Upstream leader);

  /**
   * Whether {@code source} no longer has the next WAL that this running replica needs.
   *
   * @return empty when it could not be found out now
   */
  Optional<Boolean> isLeftBehind(Upstream source);

  /**
   * Removes partly received WAL segments of a new timeline that do not reach its first own record.
   * They hide the same positions of the previous timeline, so a replica could neither be promoted
   * nor restarted. If there was such a segment, a running replica stops streaming.
   *
   * @return the names of the removed segments; usually none
   */
  List<String> removeFragments();

  /** Rewinds the stopped server to the WAL of {@code leader}; long. */
  void rewind(Upstream leader);

  /**
   * Changes the upstream of a running replica; has no effect while its unarchived WAL is being
   * saved.
   */
  void follow(Optional<Upstream> upstream);

  /**
   * Removes the upstream of a running replica, and waits until no WAL receiver runs or can start.
   * That needs all received WAL to be replayed.
   *
   * @return the end of its WAL, which it cannot confirm more than until it gets an upstream again
   */
  Server.Wal disconnect(Duration limit);

  /** If replay waits for a session, terminates all users' sessions that are in a transaction. */
  void endRecoveryConflict();

  /** Does not connect yet. */
  LivenessProbe probe(Upstream server);

  /**
   * By the name of each standby in lower case, a text that changes whenever it confirms WAL or
   * probes this server; empty if the server does not answer.
   */
  Optional<Map<String, String>> standbyActivity();

  /**
   * Runs the user's script before a promotion, and restarts a server that aims at a timeline which
   * it cannot reach; long. Refused if the script forbids the promotion.
   */
  void beforePromotion();

  /**
   * Promotes to a new timeline; long: it ends when the server accepts writes. Unavailable if the
   * server has restarted its processes meanwhile, since it may have lost the request.
   *
   * @param timeline its number; the server takes the next one if its own history files have that
   *     number already
   */
  void promote(int timeline);

  /** Whether the server is down and had not left recovery, so that it has taken no write. */
  boolean endedInRecovery();

  /** A sample of the work that the long methods wait for; empty if unknown. Returns at once. */
  default Optional<Progress> progress() {
    return Optional.empty();
  }

  /**
   * Ends what a long method waits for, without waiting for the effect: a user's script is killed,
   * otherwise a fast stop becomes an immediate one, otherwise a checkpoint fails.
   */
  void interrupt();

  /**
   * Stops; long: it ends when no process of the server is left. A fast stop that takes longer than
   * {@code limit} becomes an immediate one, and that one a kill. The user's script runs first.
   * Logical replication clients that delay a fast stop for seconds are disconnected.
   */
  void stop(StopMode mode, Duration limit);

  /**
   * Kills the remaining processes of a server that has written its shutdown checkpoint, unless it
   * still has WAL to archive. PostgreSQL itself waits up to {@code authentication_timeout} for a
   * silent client that it refused during the shutdown.
   */
  void endLastProcesses();

  /** The end of the WAL, once the control file shows a clean shutdown. */
  Optional<Lsn> shutdownCheckpoint();

  /**
   * Archives the last, partial WAL segment of the stopped server; long. A complete one was archived
   * during the shutdown.
   */
  void archiveLastSegment();

  /** Writes a checkpoint; long. */
  void checkpoint();

  /** Sets {@code synchronous_standby_names} and reloads. */
  void setSynchronousNames(String names);

  /** The ends of the timelines before the current one, from the server's own history file. */
  List<HistoryLine> timelineHistory();

  /**
   * Creates missing replication slots, drops unneeded ones, and advances those of a replica.
   *
   * @param retained slots of absent members
   * @return the positions from which the slots retain WAL
   */
  SortedMap<String, Lsn> keepSlots(StoreView store, boolean leads, Set<String> retained);

  /**
   * Creates the permanent logical slots that have never existed; long.
   *
   * @param publish adds a slot's name to the key {@code status}, before the slot exists
   */
  void createLogicalSlots(StoreView store, Consumer<String> publish);

  /**
   * Copies or advances a replica's permanent logical slots; long.
   *
   * @return whether it needs a restart to load copied slots
   */
  boolean copyLogicalSlots(StoreView store, Upstream leader);

  /** A primary's permanent logical slots that have existed and are missing or invalid. */
  default SortedSet<String> lostSlots() {
    return new TreeSet<>();
  }

  /**
   * Calls {@code onEnd} whenever the server's process ends. {@code onEnd} only puts into a mailbox.
   */
  void whenServerEnds(Runnable onEnd);

  /** Process id of the server, for its guardian; empty while it is down. */
  Optional<Long> process();

  /** False once all its processes have exited or have been killed. */
  boolean mayRun();

  /** Runs a configured callback: {@code on_role_change} and so on; returns at once. */
  void callback(String action, MemberRole role);

  /** Runs a stop and a start that the callbacks report as one restart. */
  default void asRestart(Runnable stopAndStart) {
    stopAndStart.run();
  }
}
