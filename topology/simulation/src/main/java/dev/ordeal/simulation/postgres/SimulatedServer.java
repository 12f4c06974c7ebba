package dev.ordeal.simulation.postgres;

import dev.ordeal.simulation.delays.DelaySampler;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The simulated PostgreSQL server of one node: its disk, and the instance while one runs.
 * Simulated: WAL positions in bytes, timelines with their history, streaming replication with slots
 * and timeouts, commits that wait for FIRST and ANY standbys (a cancelled wait leaves a visible
 * row), promotion, crash recovery, group commit, row locks, {@code max_connections}, a full and a
 * slow disk, a frozen postmaster with running children, the order of a fast shutdown, delayed
 * replay (see {@link Replay}), history files and the archive, the removal of old WAL by a requested
 * checkpoint, a standby that can neither be promoted nor started while the segment of a new
 * timeline is incomplete, nor be promoted while its disk is full, and the disk space that an agent
 * reserves for that case.
 *
 * <p>Not simulated: SQL beyond the statements of {@link Query}; pages, buffers and vacuum; timed
 * checkpoints; the replay of archived segments; WAL or a checkpoint that cannot be written because
 * the disk is full (PANIC), even once the agent's reserve is used up; several databases and roles;
 * cancelled statements; locks on catalogs; the causes and the time limit of a conflict with
 * recovery; memory; the files of an interrupted rewind or copy, which is never started.
 */
public final class SimulatedServer {
  private final SimulatedWorld world;
  private final Network network;
  private final Host host;
  private final DelaySampler delays;
  private final SimulatedDataDirectory data = new SimulatedDataDirectory();
  private final DataDisk disk = new DataDisk();
  private final ArchiveAccess archive;
  private final ArchiveQueue unarchived = new ArchiveQueue();
  private final ForeignReceivers foreign = new ForeignReceivers(data, this::releaseCommits);
  private @Nullable Instance instance;
  private Runnable onPromote = () -> {};
  private Runnable onEnd = () -> {};
  private long process = 100;
  private long incarnation;

  public SimulatedServer(
      SimulatedWorld world, Network network, Host host, Delays delays, SimulatedArchive archive) {
    this.archive = new ArchiveAccess(archive);
    this.world = world;
    this.network = network;
    this.host = host;
    this.delays = new DelaySampler(delays, world.random("server " + host.name()));
  }

  /** Its persistent state, also while it is down. */
  public SimulatedDataDirectory data() {
    return data;
  }

  public DataDisk disk() {
    return disk;
  }

  public ArchiveAccess archive() {
    return archive;
  }

  /** The files that its agent has saved beside the data directory. */
  public ArchiveQueue unarchived() {
    return unarchived;
  }

  public ForeignReceivers foreignReceivers() {
    return foreign;
  }

  private void releaseCommits() {
    Optional.ofNullable(instance)
        .ifPresent(now -> now.postmaster().after(0, now.synchronous()::release));
  }

  // Start and end.

  /** Starts the server on its current data. */
  public void start() {
    if (instance != null) {
      throw new IllegalStateException("the server of " + host + " is already running");
    }
    SimulatedPostmaster postmaster =
        new SimulatedPostmaster(world, network, new OsProcess(host, "postgres"), delays);
    Instance started = new Instance(postmaster, data, disk, archive, foreign, this::removeInstance);
    instance = started;
    process++;
    incarnation++;
    started.start();
  }

  /** Runs {@code action} at every end of the process; replaces the previous action. */
  public void whenItEnds(Runnable action) {
    onEnd = action;
  }

  /** Runs {@code action} at every request to promote; replaces the previous action. */
  public void whenAskedToPromote(Runnable action) {
    onPromote = action;
  }

  /** Begins a fast shutdown. */
  public void stopFast() {
    signalPostmaster(Instance::stopFast);
  }

  /** Begins an immediate shutdown. */
  public void stopImmediate() {
    Instance now = instance;
    if (now != null) {
      now.postmaster().parent().handle(now::stopImmediate);
    }
  }

  /** SIGKILL to all its processes. */
  public void kill() {
    Instance now = instance;
    if (now != null) {
      removeInstance(now);
    }
  }

  private void removeInstance(Instance ended) {
    if (instance != ended) {
      return;
    }
    instance = null;
    ended.die();
    data.losePower();
    onEnd.run();
  }

  /** The machine loses power. */
  public void losePower() {
    Instance now = instance;
    instance = null;
    if (now != null) {
      now.process().vanish();
    }
    data.losePower();
  }

  public void freeze() {
    Instance now = instance;
    if (now != null) {
      now.process().freeze();
    }
  }

  public void thaw() {
    Instance now = instance;
    if (now != null) {
      now.process().thaw();
    }
  }

  /** Freezes only the process that accepts connections: open sessions go on. */
  public void freezePostmaster() {
    Instance now = instance;
    if (now != null) {
      now.postmaster().parent().freeze();
    }
  }

  public void thawPostmaster() {
    Instance now = instance;
    if (now != null) {
      now.postmaster().parent().thaw();
    }
  }

  /** Freezes the startup process of a standby. */
  public void freezeReplay() {
    Optional.ofNullable(instance).ifPresent(now -> now.replay().freeze());
  }

  public void thawReplay() {
    signal(now -> now.replay().thaw());
  }

  /** A session of a standby holds up replay until it is terminated. */
  public void beginRecoveryConflict() {
    Optional.ofNullable(instance).ifPresent(now -> now.replay().beginConflict());
  }

  /** Terminates that session; false if there is none. */
  public boolean endRecoveryConflict() {
    return instance != null && instance.replay().endConflict();
  }

  public boolean isReplayFrozen() {
    return instance != null && instance.replay().isFrozen();
  }

  public void freezeCheckpointer() {
    Optional.ofNullable(instance).ifPresent(now -> now.checkpointer().freeze());
  }

  public void thawCheckpointer() {
    signal(now -> now.checkpointer().thaw());
  }

  public boolean isCheckpointerFrozen() {
    return instance != null && instance.checkpointer().isFrozen();
  }

  /** Whether its start, promotion or stop can make progress. */
  public boolean isWorking() {
    Instance now = instance;
    return now != null
        && acceptsLogins()
        && !now.replay().isIdle()
        && !now.checkpointer().isStuck()
        && !data.awaitsArchiver;
  }

  /** The sum of the standbys' positions, if a shutdown waits for nothing else. */
  public Optional<Long> confirmedAtShutdown() {
    return Optional.ofNullable(instance).flatMap(Instance::confirmedAtShutdown);
  }

  /** SIGKILL to a client backend; false where there is none. */
  public boolean killBackend() {
    Instance now = instance;
    if (now == null || !now.backends().any()) {
      return false;
    }
    incarnation++;
    now.postmaster().parent().handle(now::crashRestart);
    return true;
  }

  // Commands to a running server.

  /** SIGHUP. */
  public void reload() {
    signalPostmaster(Instance::reload);
  }

  /** {@code pg_promote()}, to the next timeline that has no history file. */
  public void promote() {
    running().setPromoteSignal(true);
    signalPostmaster(Instance::promote);
    onPromote.run();
  }

  /** Removes the request of a promotion; one that has begun goes on. */
  public void cancelPromotion() {
    Optional.ofNullable(instance).ifPresent(now -> now.setPromoteSignal(false));
  }

  /** Writes a checkpoint, then runs {@code then}, but not if the server ends before. */
  public void checkpoint(Runnable then) {
    signal(now -> {
      now.senders().advanceSlots();
      now.checkpointer().checkpoint(then);
    });
  }

  /** {@code pg_switch_wal()}; false unless it runs as a primary. */
  public boolean switchWal() {
    if (!runs() || !isPrimary()) {
      return false;
    }
    running().checkpointer().switchSegment();
    return true;
  }

  /** Creates or drops a replication origin on a running primary, without waiting for the commit. */
  public void setOrigin(String name, boolean exists) {
    running().statements().setOrigin(name, exists);
  }

  /** Runs {@code work} once the server is scheduled; does nothing while it is down. */
  private void signal(Consumer<Instance> work) {
    Instance now = instance;
    if (now != null) {
      now.process().handle(() -> work.accept(now));
    }
  }

  /** The same for what the postmaster passes on to its children. */
  private void signalPostmaster(Consumer<Instance> work) {
    signal(now -> now.postmaster().parent().handle(() -> work.accept(now)));
  }

  // State.

  /** Whether any process of the server exists, even a frozen one. */
  public boolean isAlive() {
    return instance != null;
  }

  /** Whether the server exists and is not frozen. */
  public boolean runs() {
    Instance now = instance;
    return now != null && now.process().runs();
  }

  /** Whether it runs and its postmaster is not frozen, so that new connections are served. */
  public boolean acceptsLogins() {
    Instance now = instance;
    return now != null && now.process().runs() && now.postmaster().parent().runs();
  }

  /** Whether it accepts connections: not while it starts or stops. */
  public boolean acceptsConnections() {
    Instance now = instance;
    return now != null && now.phase().acceptsConnections();
  }

  /** Whether one of its processes is frozen, or a fault of its disk or archive is in force. */
  public boolean hasFault() {
    return (isAlive() && !acceptsLogins())
        || isReplayFrozen()
        || isCheckpointerFrozen()
        || disk.isFilled()
        || disk.slowerFsyncNanos() > 0
        || archive.hasFault();
  }

  /** Whether it accepts writes. */
  public boolean isPrimary() {
    Instance now = instance;
    return now != null && now.isPrimary();
  }

  /** Whether it runs, accepts connections and rejects writes. */
  public boolean isReplica() {
    return runs() && acceptsConnections() && !isPrimary();
  }

  /** Whether a promotion is in progress. */
  public boolean isPromoting() {
    Instance now = instance;
    return now != null && now.isPromoting();
  }

  /** The PID of the postmaster; empty while the server is down. */
  public Optional<Long> processNumber() {
    return instance == null ? Optional.empty() : Optional.of(process);
  }

  /** Incremented by every start and every crash of a backend. */
  public long incarnation() {
    return incarnation;
  }

  /** Handles a standby's probe; false if it answers with an error. */
  public boolean answerProbe(String name, Connection over) {
    if (acceptsConnections()) {
      running().senders().probed(name, over);
    }
    return acceptsConnections();
  }

  /** Whether a standby uses the slot. */
  public boolean isActive(String slot) {
    Instance now = instance;
    return now != null && now.senders().use(slot);
  }

  /** Runs a read-only query without a delay; empty where the server accepts no connections. */
  public Optional<QueryResult> queryNow(Query query) {
    Instance now = instance;
    if (now == null || !now.process().runs() || !now.phase().acceptsConnections()) {
      return Optional.empty();
    }
    List<QueryResult> answers = new ArrayList<>();
    now.statements().execute(query, answers::add);
    return answers.stream().findFirst();
  }

  /** What SQL shows of it; only while it accepts connections. */
  public SystemViews views() {
    return new SystemViews(running(), data);
  }

  private Instance running() {
    Instance now = instance;
    if (now == null) {
      throw new IllegalStateException("the server of " + host + " does not run");
    }
    return now;
  }
}
