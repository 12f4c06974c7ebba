package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.OsProcess;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A running server from start to end: its recovery, promotion, crashes and shutdown, and its
 * components in memory.
 */
final class Instance implements Host.Listener {
  /** As in PostgreSQL 17, which accepts writes 2.1 s later if each fsync takes 100 ms longer. */
  private static final int FSYNCS_OF_A_PROMOTION = 20;

  /** How long the postmaster waits for a child that ignores an immediate shutdown. */
  private static final long SIGKILL_AFTER_NANOS = 5_000_000_000L;

  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final DataDisk disk;
  private final Consumer<Instance> onEnd;
  private final long startedAt;
  private final SortedMap<String, String> startedWith;
  private final int maxConnections;
  private final Backends backends;
  private final WalSenders senders;
  private final Commits commits;
  private final SynchronousReplication synchronous;
  private final WalWriter wal;
  private final Checkpointer checkpointer;
  private final Statements statements;
  private final Replay replay;
  private final Archiver archiver;
  private WalReceiver receiver;
  private long loadedAt;
  private boolean hasPromoteSignal;
  private ServerPhase phase = ServerPhase.STARTING;
  private boolean promoting;

  /**
   * @param onEnd runs when the server ends by itself or by a shutdown
   */
  Instance(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      DataDisk disk,
      ArchiveAccess archive,
      ForeignReceivers foreign,
      Consumer<Instance> onEnd) {
    this.postmaster = postmaster;
    this.data = data;
    this.disk = disk;
    this.onEnd = onEnd;
    this.startedAt = postmaster.now();
    this.startedWith = new TreeMap<>(data.files().parameters());
    // The agent raises a standby's value on the command line.
    this.maxConnections =
        Math.max(
            data.files().maxConnections(),
            data.files().hasStandbySignal() ? data.requiredConnections() : 0);
    this.backends = new Backends(maxConnections);
    this.senders = new WalSenders(postmaster, data, this::standbyAdvanced, this::waitsForStandbys);
    this.commits = new Commits(position -> data.tables.applyTo(data.wal, position));
    this.synchronous = new SynchronousReplication(data, commits, senders, foreign);
    this.wal = new WalWriter(postmaster, data, disk, commits, this::flushed);
    this.checkpointer =
        new Checkpointer(
            postmaster, data, disk, wal, this::isPrimary, synchronous::readInCheckpointer);
    this.statements = new Statements(this, postmaster.node(), data, disk, wal);
    this.replay = new Replay(postmaster, data, archive, maxConnections);
    this.archiver = new Archiver(postmaster, data, archive);
    this.receiver = newReceiver();
  }

  private WalReceiver newReceiver() {
    return new WalReceiver(postmaster, data, wal, replay, this::append);
  }

  // Start, promotion, crash, end.

  void start() {
    postmaster.process().host().listen(ServicePorts.POSTGRESQL, this);
    boolean clean = data.isCleanlyStopped();
    postmaster.after(
        postmaster.sample(clean ? Delays::serverStart : Delays::crashRecovery),
        () -> recover(!clean));
  }

  private void recover(boolean crashed) {
    synchronous.readSettings();
    checkpointer.reload();
    if (data.files().hasStandbySignal()) {
      replay.afterArchive(() -> recovered(crashed));
    } else {
      recovered(crashed);
    }
  }

  private void recovered(boolean crashed) {
    if (phase == ServerPhase.STOPPING) {
      return;
    }
    if (!data.recover()) {
      onEnd.accept(this);
    } else if (data.files().hasStandbySignal()) {
      phase = ServerPhase.REPLICA;
      receiver.chooseTarget();
      configureRecovery();
    } else {
      becomePrimary();
      if (crashed) {
        data.writeCheckpoint(false);
        wal.flush();
      }
    }
  }

  private void becomePrimary() {
    phase = ServerPhase.PRIMARY;
    archiver.wake();
    if (data.recordConnections(maxConnections)) {
      wal.flush();
    }
  }

  /**
   * A WAL receiver outlives its setting until replay has reached the end of what it had received.
   */
  private void configureRecovery() {
    Optional<Upstream> upstream = data.files().upstream();
    replay.configure();
    replay.whenOutOfWal(() -> receiver.follow(upstream));
  }

  /** Creates or removes the file that requests a promotion. */
  void setPromoteSignal(boolean exists) {
    hasPromoteSignal = exists;
  }

  /** Promotes a replica, unless the request has been cancelled. */
  void promote() {
    replay.run(this::endRecovery);
  }

  private void endRecovery() {
    if (phase != ServerPhase.REPLICA || promoting || !hasPromoteSignal) {
      return;
    }
    if (replay.isPaused()) {
      // FATAL: recovery aborted because of insufficient parameter settings.
      onEnd.accept(this);
      return;
    }
    promoting = true;
    replay.end();
    receiver.stop();
    long takes =
        postmaster.sample(Delays::promotion) + FSYNCS_OF_A_PROMOTION * disk.slowerFsyncNanos();
    replay.afterArchive(() -> postmaster.after(takes, () -> replay.run(this::promoted)));
  }

  private void promoted() {
    if (phase != ServerPhase.REPLICA) {
      return;
    }
    if (data.fragment || data.foreignSegment.isPresent() || disk.isFull()) {
      // PANIC: PostgreSQL expects the last WAL record in the new timeline's partial segment.
      // FATAL: the first segment of the new timeline cannot be written.
      onEnd.accept(this);
      return;
    }
    data.endRecovery();
    archiver.promoted();
    promoting = false;
    becomePrimary();
    senders.beginTimeline();
  }

  /**
   * A child was killed by a signal: all sessions end, and the server runs crash recovery, unless it
   * is shutting down.
   */
  void crashRestart() {
    if (phase == ServerPhase.STOPPING) {
      onEnd.accept(this);
      return;
    }
    postmaster.replaceChildren();
    phase = ServerPhase.STARTING;
    wal.crash();
    checkpointer.crash();
    replay.crash();
    archiver.crash();
    promoting = false;
    receiver.stop();
    receiver = newReceiver();
    endSessions("57P02", "terminating connection because of crash of another server process");
    senders.crash();
    data.losePower();
    postmaster.after(postmaster.sample(Delays::crashRecovery), () -> recover(true));
  }

  private void endSessions(String state, String message) {
    backends.end(state, message);
    commits.clear();
    statements.abandon();
  }

  /** A fast shutdown: sessions end, and standbys receive the last record before the server ends. */
  void stopFast() {
    if (phase == ServerPhase.STOPPING) {
      return;
    }
    ServerPhase before = phase;
    phase = ServerPhase.STOPPING;
    replay.end();
    receiver.stop();
    int sessions = backends.count();
    endSessions("57P01", "terminating connection due to administrator command");
    postmaster.after(
        postmaster.sample(Delays::sessionEnd) * (sessions + 1),
        () -> {
          if (before == ServerPhase.PRIMARY) {
            checkpointer.shutDown(() -> {
              senders.send();
              archiver.finish(this::endIfStandbysFlushed);
            });
          } else {
            replay.run(() -> stopAsReplica(before));
          }
        });
  }

  private void stopAsReplica(ServerPhase before) {
    if (before == ServerPhase.REPLICA) {
      data.flushed = data.wal.end();
      if (data.files().applyDelay().isZero() && !replay.isPaused()) {
        data.replayAll();
      }
      data.recoveredTo(data.replayedTo());
      data.state = SimulatedDataDirectory.SHUT_DOWN_IN_RECOVERY;
    }
    onEnd.accept(this);
  }

  Optional<Long> confirmedAtShutdown() {
    return awaitsOnlyStandbys()
        ? Optional.of(senders.all().stream().mapToLong(WalSender::flushed).sum())
        : Optional.empty();
  }

  private boolean awaitsOnlyStandbys() {
    return phase == ServerPhase.STOPPING
        && data.state.equals(SimulatedDataDirectory.SHUT_DOWN)
        && !data.awaitsArchiver;
  }

  private void endIfStandbysFlushed() {
    if (awaitsOnlyStandbys() && senders.haveAll(data.wal.end())) {
      onEnd.accept(this);
    }
  }

  /** An immediate shutdown: without a checkpoint and without waiting for standbys. */
  void stopImmediate() {
    long takes =
        replay.isFrozen() || checkpointer.isFrozen()
            ? SIGKILL_AFTER_NANOS
            : postmaster.sample(Delays::stopImmediate);
    postmaster.after(takes, () -> onEnd.accept(this));
  }

  /** Kills all processes immediately. */
  void die() {
    OsProcess process = postmaster.process();
    process.host().close(ServicePorts.POSTGRESQL, this);
    process.die();
  }

  // Interaction of the components.

  private void flushed() {
    if (phase == ServerPhase.REPLICA) {
      replay.advance();
      receiver.status();
    } else if (phase == ServerPhase.PRIMARY) {
      archiver.flushed();
    }
    senders.send();
    synchronous.release();
  }

  private void standbyAdvanced() {
    synchronous.release();
    endIfStandbysFlushed();
  }

  private boolean waitsForStandbys() {
    return phase == ServerPhase.STOPPING || synchronous.waits();
  }

  private void append(WalSender.Batch batch) {
    if (phase != ServerPhase.REPLICA || promoting) {
      return;
    }
    for (WalRecord record : batch.records()) {
      data.wal.take(record);
    }
    if (data.timelines.current() != batch.timelines().current()) {
      data.timelines = batch.timelines();
      data.walFolder.addHistories(batch.timelines());
      senders.beginTimeline();
    }
    if (batch.flushed()) {
      wal.flushed();
    } else {
      wal.flush();
    }
  }

  /** Reloads the configuration files after the delay {@code reload}. */
  void reload() {
    postmaster.reload(() -> {
      loadedAt = postmaster.now();
      synchronous.readSettings();
      checkpointer.reload();
      if (phase == ServerPhase.REPLICA && !promoting) {
        configureRecovery();
      }
      synchronous.release();
    });
  }

  @Override
  public OsProcess process() {
    return postmaster.process();
  }

  @Override
  public void accept(Connection connection) {
    Backend backend = new Backend(this, connection);
    connection.serveBy(backend);
    connection.whenLostByServer(backend::clientLost);
  }

  // State.

  ServerPhase phase() {
    return phase;
  }

  boolean isPromoting() {
    return promoting;
  }

  boolean isPrimary() {
    return phase == ServerPhase.PRIMARY;
  }

  /** Whether it is a streaming replica that has caught up after connecting. */
  boolean hasCaughtUp() {
    return phase == ServerPhase.REPLICA && receiver.hasCaughtUp();
  }

  /** The start time in nanoseconds of virtual time. */
  long startedAt() {
    return startedAt;
  }

  /** The parameters at the start. */
  SortedMap<String, String> startedWith() {
    return startedWith;
  }

  // Components.

  /** The virtual time of the last reload; 0 before the first. */
  long loadedAt() {
    return loadedAt;
  }

  Timelines timelines() {
    return data.timelines;
  }

  WalReceiver receiver() {
    return receiver;
  }

  Replay replay() {
    return replay;
  }

  SimulatedPostmaster postmaster() {
    return postmaster;
  }

  Backends backends() {
    return backends;
  }

  WalSenders senders() {
    return senders;
  }

  SynchronousReplication synchronous() {
    return synchronous;
  }

  Checkpointer checkpointer() {
    return checkpointer;
  }

  Statements statements() {
    return statements;
  }
}
